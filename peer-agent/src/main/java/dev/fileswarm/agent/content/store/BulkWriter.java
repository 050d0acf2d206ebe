package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the files of one download or snapshot from many threads, in the way that costs the kernel least. Large files go through the page
 * cache with {@link Writeback}, or past it while the {@link DirectTrial} says so. Either way the kernel has the bytes when a write
 * returns, and they are durable only after a sync. Thread-safe.
 */
@NullMarked
public final class BulkWriter {
    /** Larger writes took twice the kernel time on ext4 in a virtual machine. */
    private static final int WRITE_BYTES = 64 << 10;

    private static final int LOCK_STRIPES = 64;

    /** The kernel admits one writer to a file, and the others would spin on its lock. */
    private final Object[] locks =
            Stream.generate(Object::new).limit(LOCK_STRIPES).toArray();

    private final Writeback writeback;
    private final DirectTrial trial;
    private final Clock clock;
    private final DirectWriter direct = new DirectWriter();

    /** Shared by the direct writes, so that a reader can wait for their end. */
    private final ReentrantReadWriteLock writingDirectly = new ReentrantReadWriteLock();

    public BulkWriter(Writeback writeback) {
        this(writeback, new DirectTrial(DirectTrial.WINDOW_BYTES), Clock.system());
    }

    BulkWriter(Writeback writeback, DirectTrial trial, Clock clock) {
        this.writeback = writeback;
        this.trial = trial;
        this.clock = clock;
    }

    public Writeback writeback() {
        return writeback;
    }

    /** Writes all that remains in the buffer to a small file. */
    public void writeSmall(SteadyFile file, ByteBuffer data, long offset) throws IOException {
        int lengthBytes = data.remaining();
        for (int at = 0; at < lengthBytes; at += WRITE_BYTES)
            file.write(data.slice(data.position() + at, Math.min(WRITE_BYTES, lengthBytes - at)), offset + at);
        data.position(data.limit());
    }

    /** The same for a large file. Waits while the disk is too far behind. */
    public void writeLarge(int fileNumber, SteadyFile file, ByteBuffer data, long offset) throws IOException {
        int lengthBytes = data.remaining();
        long cacheNanos = 0;
        if (!tryDirectly(file, data, offset)) {
            synchronized (locks[fileNumber % LOCK_STRIPES]) {
                long startNanos = clock.nanos();
                writeSmall(file, data, offset);
                cacheNanos = clock.nanos() - startNanos;
            }
            writeback.written(file.path(), offset, lengthBytes);
        }
        trial.wrote(lengthBytes, cacheNanos, clock.nanos());
    }

    private boolean tryDirectly(SteadyFile file, ByteBuffer data, long offset) {
        if (!DirectWriter.accepts(offset, data.remaining())) return false;
        writingDirectly.readLock().lock();
        try {
            if (!trial.isDirect()) return false;
            boolean isWritten = direct.write(file, data, offset);
            if (isWritten) data.position(data.limit());
            else trial.keepCached();
            return isWritten;
        } finally {
            writingDirectly.readLock().unlock();
        }
    }

    /** Call this before reading the files. The kernel reads ahead, and must not cache a range that is being written directly. */
    @SuppressWarnings("LockNotBeforeTry") // taking the lock is the wait
    public void beforeRead() {
        trial.read();
        if (writingDirectly.getReadLockCount() == 0) return;
        writingDirectly.writeLock().lock();
        writingDirectly.writeLock().unlock();
    }

    /** Leaves the files in the page cache, for a reader that comes next. */
    public void keepCached() {
        trial.keepCached();
    }
}
