package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.base.time.Backoff;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The delays of a sync, as multiples of one.
 *
 * @param quiet how long a file must rest if nothing is known about its writer
 */
@NullMarked
public record SyncTiming(Duration quiet) {
    public static final SyncTiming STANDARD = new SyncTiming(Duration.ofMillis(500));

    /** The rest after a lone save. */
    public long briefNanos() {
        return quiet.toNanos() / 50;
    }

    /** The rest after a synced path has vanished. An editor may be saving it, or the other end of a move may follow. */
    public long vanishedNanos() {
        return quiet.toNanos() * 2 / 5;
    }

    /** The rest after a long series of changes, and the interval at which waiting paths are tried again. */
    public long settleNanos() {
        return 5 * quiet.toNanos();
    }

    /** The timeout after which a file without a source counts as gone. Routine checks also run at this interval. */
    public long minuteNanos() {
        return 120 * quiet.toNanos();
    }

    /** The pause after a failure that so many others have come before. */
    public long backoffNanos(int failures) {
        return new Backoff(quiet, quiet.multipliedBy(30)).ceiling(failures).toNanos();
    }
}
