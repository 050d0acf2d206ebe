package dev.fileswarm.agent.cli.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes through a bounded buffer, which drops its oldest lines when the reader falls behind. Thread-safe.
 *
 * <p>A flush or a full buffer gives the reader a moment to take everything, so a reader that keeps up loses nothing to a burst or an
 * exit. After the reader has missed that moment, nothing waits again until it has caught up.
 */
@NullMarked
public final class DroppingOutput extends OutputStream {
    /** A power of two. */
    private static final int CAPACITY_BYTES = 512 << 10;

    private static final int BATCH_BYTES = 32 << 10;

    private final OutputStream target;
    private final Duration patience;
    private final LongConsumer onDropped;

    @GuardedBy("this")
    private final byte[] ring = new byte[CAPACITY_BYTES];

    // Positions in the whole stream. The ring has the bytes from head to tail; those before head are dropped, written,
    // or being written.
    @GuardedBy("this")
    private long head;

    @GuardedBy("this")
    private long tail;

    @GuardedBy("this")
    private long writtenUpTo;

    @GuardedBy("this")
    private long droppedLines;

    @GuardedBy("this")
    private boolean isBehind;

    @GuardedBy("this")
    private @Nullable IOException failure;

    private DroppingOutput(OutputStream target, Duration patience, LongConsumer onDropped) {
        this.target = target;
        this.patience = patience;
        this.onDropped = onDropped;
    }

    /**
     * Starts a thread that writes to the target until that fails.
     *
     * @param onDropped gets the number of missing lines, on that thread and at their place in the output
     */
    public static DroppingOutput start(OutputStream target, Duration patience, LongConsumer onDropped) {
        DroppingOutput output = new DroppingOutput(target, patience, onDropped);
        Thread.ofPlatform().daemon().name("write output").start(output::run);
        return output;
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (failure != null || tail - head + length > CAPACITY_BYTES) flush();
        for (int i = offset; i < offset + length; i++) {
            if (tail - head == CAPACITY_BYTES) dropLine();
            ring[indexOf(tail++)] = bytes[i];
        }
        notifyAll();
    }

    @GuardedBy("this")
    private void dropLine() {
        droppedLines++;
        while (head < tail) {
            if (ring[indexOf(head++)] == '\n') return;
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        if (!isBehind) drain(patience);
        if (failure != null) throw new IOException(failure.getMessage(), failure);
    }

    /** Waits at most this long for the reader to take what the buffer has now. An interrupt is kept for later. */
    public synchronized void drain(Duration timeout) {
        long end = tail;
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        boolean wasInterrupted = false;
        while (writtenUpTo < end && failure == null && System.nanoTime() - deadlineNanos < 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (writtenUpTo < end) isBehind = true;
        if (wasInterrupted) Thread.currentThread().interrupt();
    }

    private void run() {
        try {
            writeBatches();
        } catch (IOException | InterruptedException e) {
            synchronized (this) {
                failure = new IOException(e.getMessage(), e);
                notifyAll();
            }
        }
    }

    /** Allocates nothing for a batch, so that it can still write that the process is out of memory. */
    private void writeBatches() throws IOException, InterruptedException {
        byte[] batch = new byte[BATCH_BYTES];
        boolean isInLine = false;
        while (true) {
            int length;
            long dropped;
            synchronized (this) {
                writtenUpTo = head;
                if (head == tail) isBehind = false;
                notifyAll();
                while (head == tail) wait();
                length = take(batch);
                dropped = droppedLines;
                droppedLines = 0;
            }
            if (dropped > 0) {
                if (isInLine) target.write('\n');
                onDropped.accept(dropped);
            }
            target.write(batch, 0, length);
            isInLine = batch[length - 1] != '\n';
        }
    }

    /** Takes whole lines if there are any, and returns their length. */
    @GuardedBy("this")
    private int take(byte[] batch) {
        int available = (int) Math.min(batch.length, tail - head);
        int length = available;
        for (int i = 0; i < available; i++) {
            batch[i] = ring[indexOf(head + i)];
            if (batch[i] == '\n') length = i + 1;
        }
        head += length;
        return length;
    }

    private static int indexOf(long position) {
        return (int) (position & (CAPACITY_BYTES - 1));
    }
}
