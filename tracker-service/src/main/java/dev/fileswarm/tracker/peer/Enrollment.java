package dev.fileswarm.tracker.peer;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a member joined. It never changes.
 *
 * @param invitation the invitation's id; null if an open tracker admitted the member without one
 * @param site the invitation's site
 * @param address the IP address that the member joined from, if known
 * @param graceSeconds the invitation's
 */
@NullMarked
public record Enrollment(
        @Nullable String invitation,
        boolean ephemeral,
        @Nullable String site,
        @Nullable String address,
        @Nullable Integer graceSeconds) {
    /** How long rollouts keep an ephemeral member after its lease has ended. */
    Duration grace() {
        return Duration.ofSeconds(graceSeconds == null ? 0 : graceSeconds);
    }
}
