package dev.fileswarm.tracker.rollout;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The time that the canaries still have to serve. Time counts only once all of them have been seen after it, because a machine
 * that the version has killed looks online and healthy until its lease ends.
 *
 * @param countedToMillis the epoch time at which {@code remainingMillis} was left; null while the soak stands still
 */
record Soak(long remainingMillis, @Nullable Long countedToMillis) {

    static Soak of(long seconds) {
        return new Soak(Duration.ofSeconds(seconds).toMillis(), null);
    }

    /** Starts or continues the soak. {@code seenAt} is the earliest of the times at which the canaries were last seen. */
    Soak running(Instant seenAt, Uptime uptime) {
        if (countedToMillis == null)
            return new Soak(remainingMillis, uptime.now().toEpochMilli());
        long from = Math.max(countedToMillis, uptime.since().toEpochMilli());
        long to = Math.max(from, seenAt.toEpochMilli());
        return new Soak(Math.max(0, remainingMillis - (to - from)), to);
    }

    Soak stopped() {
        return new Soak(remainingMillis, null);
    }

    boolean isRunning() {
        return countedToMillis != null;
    }

    /** When its time is up; null while it stands still. */
    @Nullable
    Instant endsAt() {
        return countedToMillis == null ? null : Instant.ofEpochMilli(countedToMillis + remainingMillis);
    }

    boolean isOver() {
        return remainingMillis == 0;
    }

    /** An estimate, which assumes that the next heartbeats will come. It is at least 1 while the soak waits for the last of them. */
    long remainingSecondsAt(Instant now) {
        long uncounted = countedToMillis == null ? 0 : Math.max(0, now.toEpochMilli() - countedToMillis);
        return Math.max(1, Math.ceilDiv(remainingMillis - uncounted, 1_000));
    }
}
