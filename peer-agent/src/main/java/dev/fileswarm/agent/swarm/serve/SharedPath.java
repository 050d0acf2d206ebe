package dev.fileswarm.agent.swarm.serve;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The one path that a shared file is known by: links among the folders above are resolved, and the file itself is none. */
final class SharedPath {
    private SharedPath() {}

    /** @throws FileSystemException if it is no plain file, with a reason that is to be read beside its name */
    static Path of(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path path = absolute.getParent().toRealPath().resolve(absolute.getFileName());
        if (Files.isSymbolicLink(path)) throw refused(path, "it is a symbolic link; offer its target instead");
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) throw refused(path, "no such file");
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            throw refused(path, "it is not a regular file");
        }
        for (Path part : path) {
            if (!isText(part)) throw refused(path, "the name \"" + part + "\" is not valid UTF-8; rename it");
        }
        return path;
    }

    private static boolean isText(Path path) {
        try {
            return Path.of(path.toString()).equals(path);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    static FileSystemException refused(Path path, String why) {
        return new FileSystemException(path.toString(), null, why);
    }

    /** The same path, as far as the folders above are still there. */
    static Path ofGone(Path file) {
        Path absolute = file.toAbsolutePath();
        try {
            return absolute.getParent().toRealPath().resolve(absolute.getFileName());
        } catch (IOException e) {
            return absolute;
        }
    }
}
