package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.service.ArtifactVersion;

/**
 * A version that a subscriber stages in order to switch to it.
 *
 * @param goal the newest goal that has asked for the version
 */
public record Target(ArtifactVersion version, Purpose purpose, Goal goal) {

    /** Why the subscriber wants the version. */
    public enum Purpose {
        /** The tag points to it. */
        GOAL,
        /** It is the last good version, and nothing is live. A rollout can stay unreleased for days. */
        FIRST,
        /** It is the last good version, and the rollout is halted. */
        FALLBACK
    }

    long number() {
        return version.number();
    }

    boolean isCanaryTurn() {
        return purpose == Purpose.GOAL && goal.isCanary();
    }

    /** The counter of a first version is negated, so that its failure never counts for the move. */
    long counter() {
        return purpose == Purpose.FIRST ? -goal.counter() : goal.counter();
    }
}
