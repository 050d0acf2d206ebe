package dev.fileswarm.agent.cli.output;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Decides when a long task gets a line of progress in a log. Not thread-safe. */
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

    /** Starts a task if none is under way. Returns whether a line is due, and if so schedules the next. */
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
