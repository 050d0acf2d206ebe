package dev.fileswarm.agent.watch;

import java.time.Duration;

/**
 * The delays of a watch, as multiples of one.
 *
 * @param quiet how long a folder must rest after a few changes
 */
public record WatchTiming(Duration quiet) {

    public static final WatchTiming STANDARD = new WatchTiming(Duration.ofMillis(500));

    /** The rest after a lone save. */
    long briefNanos() {
        return quiet.toNanos() / 5;
    }

    /** The rest after a long series of changes, and of a file that was unfinished. */
    long settleNanos() {
        return 5 * quiet.toNanos();
    }

    /** The interval of versions in the long run, which leaves subscribers the time to fetch one. */
    long paceNanos() {
        return 10 * quiet.toNanos();
    }

    /** How long the files at rest wait for the others. */
    long overdueNanos() {
        return 30 * quiet.toNanos();
    }

    /** The interval at which a watch looks for what no event has told it. */
    long routineNanos() {
        return 120 * quiet.toNanos();
    }
}
