package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.cli.process.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Expands {@code ~} in paths that no shell has seen, such as those in settings and service definitions. */
@NullMarked
public final class Tilde {
    private Tilde() {}

    /** Replaces a leading {@code ~} by the user's home folder, unless the path exists as written. */
    public static Path expand(Path path, Surroundings surroundings) {
        return Files.exists(surroundings.resolve(path)) ? path : expand(path, surroundings.userHome());
    }

    static Path expand(Path path, Path userHome) {
        if (!path.startsWith("~")) return path;
        return path.getNameCount() == 1 ? userHome : userHome.resolve(path.subpath(1, path.getNameCount()));
    }
}
