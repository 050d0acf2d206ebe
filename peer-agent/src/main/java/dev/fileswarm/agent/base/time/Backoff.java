package dev.fileswarm.agent.base.time;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/**
 * Exponential backoff with jitter. A ceiling starts at {@code first} and doubles with each retry, up to {@code max}. The delay is
 * between half of the ceiling and all of it, so that agents that failed together do not retry together.
 *
 * <p>The caller counts the retries that it has made since its last success, from 0.
 */
@NullMarked
public record Backoff(Duration first, Duration max) {
    public Backoff {
        if (!first.isPositive() || first.compareTo(max) > 0)
            throw new IllegalArgumentException("invalid backoff from " + first + " to " + max);
    }

    public Duration delay(int retries) {
        return delay(retries, ThreadLocalRandom.current());
    }

    public Duration delay(int retries, RandomGenerator random) {
        long ceilingNanos = ceiling(retries).toNanos();
        return Duration.ofNanos(ceilingNanos / 2 + random.nextLong(ceilingNanos / 2 + 1));
    }

    /** The delay without jitter. */
    public Duration ceiling(int retries) {
        if (retries < 0) throw new IllegalArgumentException("negative retries: " + retries);
        if (retries >= Long.numberOfLeadingZeros(first.toNanos())) return max;
        return Duration.ofNanos(Math.min(first.toNanos() << retries, max.toNanos()));
    }
}
