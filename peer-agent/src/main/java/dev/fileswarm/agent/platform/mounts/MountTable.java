package dev.fileswarm.agent.platform.mounts;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;
import java.util.List;

/**
 * The mount points that this process sees. All paths are real paths. An instance need not notice a later change, so each check needs a
 * new one.
 */
public interface MountTable {
    static MountTable of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxMountTable.read();
            case POSIX -> new PosixMountTable();
            case WINDOWS -> new WindowsMountTable();
        };
    }

    static MountTable current() {
        return of(Platform.current());
    }

    /** Whether something is mounted at the path. */
    boolean has(Path realPath);

    /** Whether a mount point can be a file. If not, a caller that lists many files need only ask about the folders. */
    boolean mayHaveFiles();

    /** The mount points at and above a path, except for the root. Sorted. */
    List<String> above(Path realPath);

    /** The mount points inside a folder. Sorted. */
    List<String> below(Path realPath);
}
