package dev.fileswarm.agent.sync.state;

import dev.fileswarm.agent.sync.disk.SyncTiming;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides how long the next step waits, so that the changes that belong together share a version. Its times are nanoseconds. */
final class StepPace {
    /** The tracker takes 600 versions a minute from one machine. */
    private static final int BURST_VERSIONS = 30;

    /** How long the files of a command may take to be hashed, and still share a version. */
    private static final Duration COMMAND_PATIENCE = Duration.ofMinutes(1);

    private final SyncTiming timing;
    private final long versionNanos;
    private long steppedAt;

    /** When the versions so far would have been sent at the steady rate. */
    private long pacedUntil;

    private long vacatedPaths;
    private long movesEndAt;

    /** Since when there has been work for the next step; null if there is none. */
    private @Nullable Long workSince;

    StepPace(SyncTiming timing, long now) {
        this.timing = timing;
        this.versionNanos = timing.quiet().toNanos() / 4;
        this.steppedAt = now;
        this.pacedUntil = now;
        this.movesEndAt = now;
    }

    /**
     * Both ends of a move have to be in the table before a step. A scan can find one end while the other is still on its way as an event.
     *
     * @param isFromEvents whether events have named the paths, and so have waited for the other end already
     */
    void observe(TableView table, boolean isFromEvents, long now) {
        if (table.vacatedPaths() > vacatedPaths && !isFromEvents) movesEndAt = now + timing.vanishedNanos();
        vacatedPaths = table.vacatedPaths();
        if (!table.hasWork()) workSince = null;
        else if (workSince == null) workSince = now;
    }

    void stepped(boolean hasSent, long now) {
        steppedAt = now;
        workSince = null;
        if (hasSent) pacedUntil = Math.max(pacedUntil, now) + versionNanos;
    }

    /**
     * Returns the delay of the next step, or {@link Long#MAX_VALUE} if the table has no work.
     *
     * @param hasVanished whether the event of a vanished path has yet to reach the table
     */
    long nanosToStep(TableView table, boolean hasVanished, boolean hasCommand, long now) {
        if (workSince == null) return Long.MAX_VALUE;
        long latest = workSince + timing.settleNanos();
        long dueAt = Math.max(
                pacedUntil - BURST_VERSIONS * versionNanos, hasVanished ? latest : Math.min(latest, movesEndAt));
        long patienceNanos =
                hasCommand ? COMMAND_PATIENCE.toNanos() : timing.quiet().toNanos() / 2;
        return (table.isHashing() ? Math.max(dueAt, steppedAt + patienceNanos) : dueAt) - now;
    }
}
