package dev.fileswarm.agent.base.time;

import java.time.Duration;
import java.time.Instant;

/**
 * The machine's clock without its stalls: at most one second passes between two readings of {@link #nanos}. It is for code that
 * needs running time, such as a UDP lane on a real socket, and whose time-outs must not fire because the machine stood still.
 * Thread-safe.
 */
public final class StallFreeClock implements Clock {
    /** A pool of links and a UDP transport read their clock at least this often, so their time is not slowed. */
    private static final long MAX_STEP_NANOS = Duration.ofSeconds(1).toNanos();

    private long lastSystemNanos = System.nanoTime();
    private long nanos = lastSystemNanos;

    @Override
    public synchronized long nanos() {
        long systemNanos = System.nanoTime();
        nanos += Math.min(systemNanos - lastSystemNanos, MAX_STEP_NANOS);
        lastSystemNanos = systemNanos;
        return nanos;
    }

    @Override
    public Instant now() {
        return Instant.now();
    }
}
