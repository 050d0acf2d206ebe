package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.TimeSpent;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Lets the reader of a link go on while the blocks that it brought are hashed and written: hashing costs as much as receiving,
 * so a single link would otherwise keep one processor busy and the others idle.
 *
 * <p>Work is done in the order in which it came, one piece at a time, by a virtual thread that ends when there is none. What
 * waits is bounded, so a slow disk still holds back the socket. A reader that has time to spare, as one of many in a swarm has,
 * does the work itself, which saves the copy and the thread.
 */
final class WriteBehind {
    /** What may wait for any link: four of the largest frames. */
    private static final int OWN_BYTES = 1 << 20;

    /**
     * What may wait beyond that, for all links together. A thread that has lost its processor is without one for some milliseconds, and
     * at a gigabyte a second the other has to have this much room to go on meanwhile.
     */
    private static final Semaphore SPARE_BYTES = new Semaphore(6 << 20);

    /** For layouts with tiny chunks. */
    private static final int MAX_WAITING_PIECES = 256;

    /** Copies up to this size are not worth keeping a buffer for. */
    private static final int SMALL_BYTES = 16 * 1024;

    private static final int POOLED_BYTES = 256 * 1024;
    private static final BlockingQueue<ByteBuffer> IDLE_BUFFERS = new ArrayBlockingQueue<>(32);

    /** Many times what a frame takes to be hashed and written: who had nothing to do for so long has time to spare. */
    static final long LEISURE_NANOS = 10_000_000L;

    private record Piece(ByteBuffer data, int lengthBytes, Consumer<ByteBuffer> work) {}

    private final String threadName;
    private final Clock clock;
    private final Semaphore spareBytes;
    private final TimeSpent worked;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progressed = lock.newCondition();

    // guarded by lock
    private final Queue<Piece> waiting = new ArrayDeque<>();
    private int waitingBytes; // with the pieces that are being copied and worked on
    private int borrowedBytes; // of spareBytes
    private boolean isWorking;
    private long idleSinceNanos;

    WriteBehind(String threadName, Clock clock) {
        this(threadName, clock, SPARE_BYTES);
    }

    WriteBehind(String threadName, Clock clock, Semaphore spareBytes) {
        this.spareBytes = spareBytes;
        this.threadName = threadName;
        this.clock = clock;
        this.worked = new TimeSpent(clock);
        this.idleSinceNanos = clock.nanos();
    }

    /**
     * Has the data, or a copy of it, worked on; waits while too much is ahead of it.
     *
     * @param work throws nothing; the buffer is its until it returns
     */
    void put(ByteBuffer data, Consumer<ByteBuffer> work) {
        if (beginAtLeisure()) {
            try {
                work.accept(data.duplicate());
            } finally {
                workOff();
            }
        } else {
            handOver(data, work);
        }
    }

    /** @return whether the caller is at work now */
    private boolean beginAtLeisure() {
        lock.lock();
        try {
            if (isWorking || clock.nanos() - idleSinceNanos < LEISURE_NANOS) return false;
            beginWork();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void handOver(ByteBuffer data, Consumer<ByteBuffer> work) {
        int lengthBytes = data.remaining();
        reserve(lengthBytes);
        Piece piece = new Piece(copyOf(data), lengthBytes, work);
        lock.lock();
        try {
            waiting.add(piece);
            if (isWorking) return;
            beginWork();
        } finally {
            lock.unlock();
        }
        Thread.ofVirtual().name(threadName).start(this::workOff);
    }

    private void beginWork() {
        isWorking = true;
        worked.begin();
    }

    /** Waits until all that was put is done. */
    void drain() {
        lock.lock();
        try {
            while (isWorking) progressed.awaitUninterruptibly();
        } finally {
            lock.unlock();
        }
    }

    boolean isBusy() {
        lock.lock();
        try {
            return isWorking;
        } finally {
            lock.unlock();
        }
    }

    private void reserve(int lengthBytes) {
        lock.lock();
        try {
            while (!tryReserve(lengthBytes)) progressed.awaitUninterruptibly();
        } finally {
            lock.unlock();
        }
    }

    private boolean tryReserve(int lengthBytes) {
        if (waiting.size() >= MAX_WAITING_PIECES) return false;
        int lackingBytes = waitingBytes + lengthBytes - OWN_BYTES - borrowedBytes;
        if (lackingBytes > 0 && !waiting.isEmpty()) {
            if (!spareBytes.tryAcquire(lackingBytes)) return false;
            borrowedBytes += lackingBytes;
        }
        waitingBytes += lengthBytes;
        return true;
    }

    private void release(int lengthBytes) {
        int returnedBytes = Math.min(borrowedBytes, lengthBytes);
        waitingBytes -= lengthBytes;
        borrowedBytes -= returnedBytes;
        spareBytes.release(returnedBytes);
    }

    /**
     * How long there has been work in all, up to now. The reader's waiting would not tell of a slow disk: less is asked for then than
     * may wait here.
     */
    long workedNanos() {
        return worked.nanos();
    }

    private void workOff() {
        for (Piece piece = next(0); piece != null; piece = next(piece.lengthBytes())) {
            try {
                piece.work().accept(piece.data());
            } finally {
                recycle(piece.data());
            }
        }
    }

    /** The next piece, or null, and then this thread is not at work any more. */
    private Piece next(int doneBytes) {
        lock.lock();
        try {
            release(doneBytes);
            Piece piece = waiting.poll();
            if (piece == null) {
                isWorking = false;
                worked.end();
                idleSinceNanos = clock.nanos();
            }
            progressed.signalAll();
            return piece;
        } finally {
            lock.unlock();
        }
    }

    private static ByteBuffer copyOf(ByteBuffer data) {
        int lengthBytes = data.remaining();
        ByteBuffer idle = lengthBytes > SMALL_BYTES && lengthBytes <= POOLED_BYTES ? IDLE_BUFFERS.poll() : null;
        ByteBuffer copy = idle != null ? idle.clear() : ByteBuffer.allocate(capacityFor(lengthBytes));
        return copy.put(data.duplicate()).flip();
    }

    private static int capacityFor(int lengthBytes) {
        return lengthBytes <= SMALL_BYTES ? lengthBytes : Math.max(lengthBytes, POOLED_BYTES);
    }

    private static void recycle(ByteBuffer buffer) {
        if (buffer.capacity() == POOLED_BYTES) IDLE_BUFFERS.offer(buffer);
    }
}
