package dev.fileswarm.agent.base.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Counts changes, so that a thread can wait for one without missing those since it last looked. Thread-safe. */
@NullMarked
public final class ChangeSignal {
    @GuardedBy("this")
    private long count;

    public synchronized void signal() {
        count++;
        notifyAll();
    }

    public synchronized long count() {
        return count;
    }

    /** Waits until the count differs from {@code seen}. */
    public synchronized void await(long seen) throws InterruptedException {
        while (count == seen) wait();
    }

    /** Waits until the count differs from {@code seen}, or for the timeout, and returns the count. It starts at 0. */
    public synchronized long await(long seen, Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (count == seen && deadlineNanos - System.nanoTime() > 0)
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        return count;
    }
}
