package dev.fileswarm.agent.platform.files;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Creates symbolic links with their targets byte for byte. {@link Path} drops trailing and doubled slashes, which would give
 * the copy of a link to {@code lib/} another tree id.
 */
public interface SymbolicLinks {
    static SymbolicLinks of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxSymbolicLinks.INSTANCE;
            case POSIX -> PosixSymbolicLinks.INSTANCE;
            case WINDOWS -> (_, _) -> {};
        };
    }

    static SymbolicLinks current() {
        return of(Platform.current());
    }

    /**
     * Replaces nothing, and fails with the exceptions of {@link java.nio.file.Files#createSymbolicLink}. Does nothing on a platform without
     * {@link dev.fileswarm.agent.platform.Ability#SYMBOLIC_LINKS}, where a tree's links exist only in its index.
     */
    void create(Path link, String target) throws IOException;
}
