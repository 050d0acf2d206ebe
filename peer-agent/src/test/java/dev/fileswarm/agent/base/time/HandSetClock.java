package dev.fileswarm.agent.base.time;

import java.time.Duration;
import java.time.Instant;

/** Stands still until a test advances it. One thread advances, any may read. */
public final class HandSetClock implements Clock {
    private final Instant start;
    private volatile long nanos;

    public HandSetClock() {
        this(Instant.EPOCH);
    }

    public HandSetClock(Instant start) {
        this.start = start;
    }

    public void advance(Duration time) {
        nanos += time.toNanos();
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public Instant now() {
        return start.plusNanos(nanos);
    }
}
