package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.layout.HomeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** Makes one process the agent of a home. The system takes the lock back when the process ends, however it ends. */
public final class HomeLock implements AutoCloseable {

    private final FileChannel channel;

    private HomeLock(FileChannel channel) {
        this.channel = channel;
    }

    /** The lock, unless another agent has it. */
    public static Optional<HomeLock> tryLock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) return Optional.of(new HomeLock(channel));
        } catch (OverlappingFileLockException e) {
            // held within this very process
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        return Optional.empty();
    }

    /**
     * Whether a process is the agent of the home now. Looking takes the lock for a moment where nobody has it, so this is
     * not for looking again and again.
     */
    public static boolean isHeld(Path home) throws IOException {
        return !runIfFree(HomeFile.AGENT_LOCK.in(home), () -> {});
    }

    /**
     * Deletes a file that only the agent of its home writes, if that was killed and left it. Not for the process of the agent: looking at
     * the lock there would end it.
     *
     * @return whether it was left
     */
    public static boolean deleteIfLeft(Path file) throws IOException {
        return runIfFree(file.resolveSibling(HomeFile.AGENT_LOCK.relativePath()), () -> Files.deleteIfExists(file));
    }

    private interface Action {
        void run() throws IOException;
    }

    /**
     * Takes a shared lock, so that two commands that look at once do not take each other for an agent. Threads take turns, because
     * Java refuses a second lock within a process. Returns whether it was free.
     */
    private static synchronized boolean runIfFree(Path lockFile, Action action) throws IOException {
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.READ);
                FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
            if (free == null) return false;
            action.run();
            return true;
        } catch (NoSuchFileException e) {
            return true;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
