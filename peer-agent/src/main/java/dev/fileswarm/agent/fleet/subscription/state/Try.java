package dev.fileswarm.agent.fleet.subscription.state;

import org.jspecify.annotations.Nullable;

/**
 * What a subscriber remembers until the next move or retry.
 *
 * @param ready the earlier version with which the machine is ready until its turn
 * @param startProblem why the last good version could not be staged as the first one
 */
record Try(
        Status status,
        Turn turn,
        @Nullable Long ready,
        @Nullable String startProblem) {

    static final Try NEW = new Try(Status.of(Cause.NOT_BEGUN), Turn.OPEN, null, null);

    /** A canary's turn. It leaves {@code OPEN} once, so the tracker never replaces a canary that goes on to switch. */
    enum Turn {
        OPEN,
        TAKEN,
        WITHDRAWN
    }

    Try with(Status next) {
        return new Try(next, turn, next.cause() == Cause.LIVE ? null : ready, startProblem);
    }

    Try with(Turn next) {
        return new Try(status, next, ready, startProblem);
    }

    Try readyWith(@Nullable Long version) {
        return new Try(status, turn, version, startProblem);
    }

    Try withStartProblem(String problem) {
        return new Try(status, turn, ready, problem);
    }
}
