package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.rollout.Phase;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
        FALLBACK,
        /** The tag has moved on, but the machine would never end a download if it gave this one up. */
        SUPERSEDED
    }

    Target superseded() {
        return new Target(version, Purpose.SUPERSEDED, goal);
    }

    /** The subscriber hears only the newest move, so it may have missed the release, or a rollback. */
    boolean isStillReleasedIn(TagHistory history) {
        boolean wasReleased = goal.isReleased()
                || goal.fallsBackTo(number())
                || history.moves().stream()
                        .anyMatch(move -> move.counter() == goal.counter() && move.phase() == Phase.RELEASED);
        return wasReleased
                && history.moves().stream()
                        .filter(move -> move.counter() > goal.counter())
                        .noneMatch(move -> history.isRollback(move) || move.version() < number());
    }

    /** Where a switch to this version ends if the hook fails in both directions. */
    Optional<Long> lastGood(@Nullable Long from) {
        return goal.fallsBackTo(number()) ? Optional.of(number()) : goal.lastGood(from);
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
