package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.base.disk.FolderSync;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes files and folders durable, so that they survive a power cut. Thread-safe. */
public interface Syncer {
    /** Entries that are durable once {@link #finish} has returned. Any threads may add them, after their last change. */
    interface Batch {
        /** Follows no link. */
        void addFile(Path file) throws IOException;

        void addFolder(Path folder);

        /** Call it once all additions have returned. The entries must still have their paths. */
        void finish() throws IOException;
    }

    static Syncer of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxSyncer.INSTANCE;
            case POSIX -> PosixSyncer.INSTANCE;
            case WINDOWS -> WindowsSyncer.INSTANCE;
        };
    }

    static Syncer current() {
        return of(Platform.current());
    }

    /** Returns when the disk has a file's data and attributes. Follows no link. An interrupt does not end the call, and stays set. */
    default void syncFile(Path file) throws IOException {
        boolean isInterrupted = Thread.interrupted();
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
                    channel.force(/* metaData= */ true);
                    return;
                } catch (ClosedByInterruptException e) {
                    isInterrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (isInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** Returns when the disk has the names in the folder, where the system can do that. */
    default void syncFolder(Path folder) {
        FolderSync.sync(folder);
    }

    /** Syncs many files and folders, at less cost than one call for each where the system allows that. */
    Batch newBatch();

    /** Writes the whole file system of a folder. Returns false if the system cannot, or if any file, even another program's, failed. */
    boolean syncFileSystem(Path folder);

    /** Whether a successful {@link #syncFileSystem} proves that the files there are durable. */
    boolean isFileSystemSyncProof(Path folder);

    /** Starts writing the dirty pages of a range, where the system can do that. This makes nothing durable. Ignores a missing file. */
    void startWriteback(Path file, long offset, long lengthBytes) throws IOException;

    /** Waits for the writes that have been started in a range. A later sync does not repeat the error that this call throws. */
    void awaitWriteback(Path file, long offset, long lengthBytes) throws IOException;
}
