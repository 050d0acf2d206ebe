package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.content.tree.FileStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets the permissions of a version's files and folders, as far as this account and the file system allow. */
final class Modes {
    private static final int PERMISSIONS = 07777;
    private static final int WRITE = 0222;
    private static final int OWNER_WRITE = 0200;
    private static final int OWNER_EXECUTE = 0100;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int READ = 0444;

    private Modes() {}

    /** Makes folders writable for their owner until it is closed, since a hook may have run {@code chmod -R a-w}. */
    static final class Unlocked implements AutoCloseable {
        private final Map<Path, Integer> modes = new HashMap<>();
        private @Nullable Path lastFolder;

        void parentOf(Path path) throws IOException {
            Path folder = Objects.requireNonNull(path.getParent());
            if (folder.equals(lastFolder)) return;
            lastFolder = folder;
            int mode = get(folder, "mode");
            if ((mode & OWNER_WRITE) == 0 && set(folder, "mode", (mode & PERMISSIONS) | OWNER_WRITE))
                modes.put(folder, mode & PERMISSIONS);
        }

        @Override
        public void close() throws IOException {
            for (Map.Entry<Path, Integer> folder : modes.entrySet()) set(folder.getKey(), "mode", folder.getValue());
        }
    }

    /** Makes a file read-only. */
    static void seal(Path path, FileStatus status) throws IOException {
        int sealed = sealedMode(status);
        if (sealed != (status.mode() & PERMISSIONS)) set(path, "mode", sealed);
    }

    private static int sealedMode(FileStatus status) {
        return status.mode() & (status.kind() == FileStatus.Kind.FOLDER ? PERMISSIONS : PERMISSIONS & ~WRITE);
    }

    /**
     * Takes from a sealed file or a folder the rights that group and others lack on its predecessor. It then gets that one's owner and
     * group, so that the same accounts can use it.
     *
     * @param predecessor the real path of what had this name in the former version
     */
    static void tighten(Path path, FileStatus status, Path predecessor, FileStatus former) throws IOException {
        if (former.kind() != status.kind()) return;
        int sealed = sealedMode(status);
        int tightened = sealed & allowedBy(former.mode());
        // A path that leads through a link is in another place, which the publisher may have chosen.
        if (tightened == sealed || !predecessor.toRealPath().equals(predecessor)) return;
        // The former group's rights must not pass to another group.
        if (!set(path, "gid", get(predecessor, "gid"))) tightened &= ~GROUP | ((tightened & OTHERS) << 3);
        set(path, "mode", tightened);
        set(path, "uid", get(predecessor, "uid"));
    }

    /** A file that becomes executable is so for those who may read it. */
    private static int allowedBy(int mode) {
        int execute = (mode & OWNER_EXECUTE) == 0 ? (mode & READ) >> 2 : 0;
        return mode | execute | ~(GROUP | OTHERS);
    }

    private static int get(Path path, String attribute) throws IOException {
        return (int) Files.getAttribute(path, "unix:" + attribute, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns false if the path is gone or another account's, or if its file system has fixed modes. */
    private static boolean set(Path path, String attribute, int value) throws IOException {
        try {
            Files.setAttribute(path, "unix:" + attribute, value, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }
}
