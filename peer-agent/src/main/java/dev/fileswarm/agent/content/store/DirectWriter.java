package dev.fileswarm.agent.content.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes past the page cache, as a group commit: while the disk takes one batch, the writes of other threads gather for the next, and
 * adjacent ones become one system call. A caller waits for its own write, so a kill loses nothing that has been counted.
 *
 * <p>Thread-safe. Its thread and its buffer go when it is idle.
 */
@NullMarked
final class DirectWriter {
    private static final Logger log = LoggerFactory.getLogger(DirectWriter.class);

    private static final int BUFFER_BYTES = 4 << 20;
    private static final long IDLE_MILLIS = 200;

    private record Write(SteadyFile file, ByteBuffer data, long offset, CompletableFuture<Boolean> isWritten) {
        boolean continues(Write earlier) {
            return offset == earlier.offset + earlier.data.remaining()
                    && file.path().equals(earlier.file.path());
        }
    }

    @GuardedBy("this")
    private List<Write> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean isRunning;

    /** Null until the first write has asked the file system. */
    @GuardedBy("this")
    private @Nullable Boolean isSupported;

    static boolean accepts(long offset, int lengthBytes) {
        return offset % Disk.DIRECT_ALIGNMENT_BYTES == 0
                && lengthBytes % Disk.DIRECT_ALIGNMENT_BYTES == 0
                && lengthBytes <= BUFFER_BYTES;
    }

    /**
     * Writes a range that this class {@linkplain #accepts accepts}, and leaves the buffer as it is. Returns false if the file system
     * refuses or fails. The caller then writes through the page cache, which reports a full or broken disk in the usual way.
     */
    boolean write(SteadyFile file, ByteBuffer data, long offset) {
        Write write = new Write(file, data.slice(), offset, new CompletableFuture<>());
        synchronized (this) {
            if (isSupported == null) isSupported = Disk.current().hasDirectWrites(file.path());
            if (!isSupported) return false;
            if (!isRunning) Thread.ofPlatform().name("direct writes").daemon().start(this::run);
            isRunning = true;
            waiting.add(write);
            notifyAll();
        }
        return write.isWritten().join();
    }

    private void run() {
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer buffer =
                    arena.allocate(BUFFER_BYTES, Disk.DIRECT_ALIGNMENT_BYTES).asByteBuffer();
            for (List<Write> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
                try {
                    writeBatch(batch, buffer);
                } catch (IOException | RuntimeException e) {
                    log.info("cannot write past the page cache: {}", e.toString());
                } finally {
                    batch.forEach(write -> write.isWritten().complete(false));
                }
            }
        }
    }

    /** Returns no writes when the thread is to end. A spurious wakeup ends it early, and the next write starts another. */
    @SuppressWarnings("WaitNotInLoop")
    private synchronized List<Write> nextBatch() {
        try {
            if (waiting.isEmpty()) wait(IDLE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the channel then refuses the batch
        }
        List<Write> batch = waiting;
        waiting = new ArrayList<>();
        isRunning = !batch.isEmpty();
        return batch;
    }

    private static void writeBatch(List<Write> batch, ByteBuffer buffer) throws IOException {
        batch.sort(Comparator.comparing((Write write) -> write.file().path()).thenComparingLong(Write::offset));
        for (int first = 0, end = 0; first < batch.size(); first = end) {
            buffer.clear();
            do buffer.put(batch.get(end++).data().duplicate());
            while (end < batch.size()
                    && batch.get(end).continues(batch.get(end - 1))
                    && batch.get(end).data().remaining() <= buffer.remaining());
            writeRun(batch.subList(first, end), buffer.flip());
        }
    }

    private static void writeRun(List<Write> run, ByteBuffer bytes) throws IOException {
        try (FileChannel channel = run.getFirst().file().openDirect()) {
            while (bytes.hasRemaining()) channel.write(bytes, run.getFirst().offset() + bytes.position());
        }
        run.forEach(write -> write.isWritten().complete(true));
    }
}
