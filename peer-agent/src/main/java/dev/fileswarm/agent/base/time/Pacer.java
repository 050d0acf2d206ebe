package dev.fileswarm.agent.base.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the steps of a computation whose size the user's input decides, and lets other threads run every few milliseconds.
 *
 * <p>Virtual threads are not preempted. Without a pacer, as many long computations as there are processors stop every request of the
 * agent. {@link Thread#yield} does not help: a carrier takes from one queue until that is empty, and so never gets to a thread that a
 * socket has woken. A pacer therefore parks for a moment.
 *
 * <p>A step is about the work of comparing two characters. Steps only decide when the clock is read, so a rough count is enough. For the
 * same reason threads may share a pacer, although they can lose each other's updates.
 */
@NullMarked
public final class Pacer {
    private static final long STEPS_PER_CHECK = 1 << 15;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    /** Computations pause one at a time. Otherwise those that wake up would keep a carrier's queue filled. */
    private static final Lock PAUSING = new ReentrantLock(/* fair= */ true);

    private long steps;
    private long sliceStartNanos = System.nanoTime();

    public long steps() {
        return steps;
    }

    /** Counts steps of work that must finish even if its thread is interrupted. */
    public void advance(long count) {
        long before = steps;
        steps = before + count;
        if (before % STEPS_PER_CHECK + count >= STEPS_PER_CHECK
                && Thread.currentThread().isVirtual()
                && System.nanoTime() - sliceStartNanos >= SLICE_NANOS) pause();
    }

    /** Counts steps of work that ends with its request. */
    public void advanceInterruptibly(long count) throws InterruptedException {
        advance(count);
        if (Thread.interrupted()) throw new InterruptedException();
    }

    private void pause() {
        PAUSING.lock();
        try {
            boolean wasInterrupted = Thread.interrupted(); // an interrupted thread would not park
            LockSupport.parkNanos(PAUSE_NANOS);
            if (wasInterrupted) Thread.currentThread().interrupt();
        } finally {
            PAUSING.unlock();
        }
        sliceStartNanos = System.nanoTime();
    }
}
