package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.protocol.rollout.Health;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a subscriber remembers about health, until its agent stops.
 *
 * @param own that of the subscription's own check or server
 * @param hasAnswered whether that has been healthy since it started on its version
 * @param trouble the first time in this try that the live version was unhealthy. It stays if the server recovers, so that no pass misses it
 * @param wasCanary whether the machine has taken this move's version as a canary
 */
record Vitals(
        @Nullable Health own, boolean hasAnswered, @Nullable Health trouble, boolean wasCanary) {
    static final Vitals NONE = new Vitals(null, /* hasAnswered= */ false, null, /* wasCanary= */ false);

    Vitals withOwn(@Nullable Health next) {
        boolean answered = next != null
                && switch (next.status()) {
                    case STARTING -> false;
                    case HEALTHY -> true;
                    case UNHEALTHY -> hasAnswered && own != null && own.version() == next.version();
                };
        return new Vitals(next, answered, trouble, wasCanary);
    }

    Vitals withTrouble(@Nullable Health next) {
        return new Vitals(own, hasAnswered, next, wasCanary);
    }

    Vitals asCanary(boolean next) {
        return new Vitals(own, hasAnswered, trouble, next);
    }

    /** Why the machine is not live, although its switch has ended. */
    Optional<Status> obstacle() {
        if (own == null || hasAnswered) return Optional.empty();
        return Optional.of(
                !own.is(Health.Status.UNHEALTHY) || own.reason() == null
                        ? Status.of(Cause.SERVER_STARTING, Wording.AWAITING_SERVER)
                        : Status.of(Cause.START_FAILED, own.reason()));
    }
}
