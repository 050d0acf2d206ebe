package dev.fileswarm.agent.service.rollout;

import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * How long a command waits for a version.
 *
 * @param idle whether only the time since the last progress counts
 */
@NullMarked
public record WaitLimit(Duration duration, boolean idle) {
    /** A large model may take hours, so only the user limits the total time. */
    public static final WaitLimit DEFAULT = new WaitLimit(Duration.ofMinutes(30), /* idle= */ true);

    public static WaitLimit total(Duration duration) {
        return new WaitLimit(duration, /* idle= */ false);
    }

    /** The limit for a wait that continues an earlier one. */
    public WaitLimit after(Duration elapsed) {
        return idle ? this : total(duration.minus(elapsed));
    }

    public Deadline start(LongSupplier nanos) {
        return new Deadline(this, nanos);
    }

    /** A running limit. Not thread-safe. */
    public static final class Deadline {
        private final WaitLimit limit;
        private final LongSupplier nanos;
        private long sinceNanos;
        private Set<?> positions = Set.of();

        private Deadline(WaitLimit limit, LongSupplier nanos) {
            this.limit = limit;
            this.nanos = nanos;
            this.sinceNanos = nanos.getAsLong();
        }

        public void progressed() {
            if (limit.idle()) sinceNanos = nanos.getAsLong();
        }

        /** Takes a value for how far each piece of work is. One that the previous call did not have is progress. */
        public void observe(Set<?> current) {
            if (!positions.containsAll(current)) progressed();
            positions = current;
        }

        /** Not positive once the limit has passed. */
        public Duration remaining() {
            return limit.duration().minusNanos(nanos.getAsLong() - sinceNanos);
        }
    }
}
