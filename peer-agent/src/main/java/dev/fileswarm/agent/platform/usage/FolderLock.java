package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;

/** A lock on a folder, which ends with its process at the latest. It keeps no program from using the folder. */
public interface FolderLock extends AutoCloseable {
    /** The result of an attempt to lock. */
    enum State {
        HELD,
        BUSY,
        /** The folder cannot be opened, or its file system has no locks. */
        UNAVAILABLE
    }

    static FolderLock tryShared(Path folder) {
        return Platform.current() == Platform.WINDOWS
                ? WindowsFolderLock.UNAVAILABLE
                : new PosixFolderLock(folder, /* isShared= */ true);
    }

    static FolderLock tryExclusive(Path folder) {
        return Platform.current() == Platform.WINDOWS
                ? WindowsFolderLock.tryLock(folder)
                : new PosixFolderLock(folder, /* isShared= */ false);
    }

    State state();

    /** Must be called only once. */
    @Override
    void close();
}
