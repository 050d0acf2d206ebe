package dev.fileswarm.agent.platform.mounts;

import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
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

    /** As {@link #has}, but this also wakes an automounter, and accepts the Btrfs subvolumes that an old record lists as mounts. */
    static boolean isMounted(Path realPath) {
        try {
            if (FileStatus.of(realPath).device()
                    != FileStatus.of(realPath.resolveSibling(".")).device()) return true;
        } catch (IOException missing) {
            // The table may still have it.
        }
        return current().has(realPath);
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
