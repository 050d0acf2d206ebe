package dev.fileswarm.agent.cli.output;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Limits how often progress is printed when stderr is not a terminal. A short task prints none. Not thread-safe. */
@NullMarked
final class ProgressLog {
    private static final Duration FIRST_LINE_AFTER = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    private final LongSupplier nanos;
    private boolean isInTask;
    private long dueNanos;

    ProgressLog(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Returns whether the caller should print a progress line now. The first call, and the first after {@link #endTask}, starts the
     * timer for a new task.
     */
    boolean tick() {
        long nowNanos = nanos.getAsLong();
        if (!isInTask) dueNanos = nowNanos + FIRST_LINE_AFTER.toNanos();
        isInTask = true;
        if (nowNanos - dueNanos < 0) return false;
        dueNanos = nowNanos + INTERVAL.toNanos();
        return true;
    }

    void endTask() {
        isInTask = false;
    }
}
