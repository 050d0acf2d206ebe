package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.rollout.Health;
import org.jspecify.annotations.Nullable;

/** What a {@link SubscriberMachine} hears. */
public sealed interface Event {

    /** May arrive in any step, and does not end it. */
    sealed interface Input extends Event {}

    /** The goal is null if the tag does not exist. */
    record Assigned(@Nullable Goal goal) implements Input {}

    /** The folder may have changed. */
    record Recheck() implements Input {}

    record ConsumersChanged(ConsumerView consumers) implements Input {}

    /** The health of the subscription's own check or server; null without a version. */
    record HealthChanged(@Nullable Health health) implements Input {}

    /** A download or a restoration has begun, stalled or resumed. */
    record Progressed(Status status) implements Input {}

    /** Ends a step. It comes from the step's last action, or from the first that is cancelled or fails. */
    sealed interface Result extends Event {}

    record Done() implements Result {}

    /**
     * The folder is locked.
     *
     * @param isInherited whether it existed before this home subscribed to it
     * @param isFallbackIntact whether the rollout stands still, and {@code current} is its undamaged last good version
     */
    record Opened(boolean isInherited, boolean isFallbackIntact) implements Result {}

    /** The defect is null if the version is whole. */
    record Examined(@Nullable Status defect) implements Result {}

    /**
     * The hooks of a switch have ended.
     *
     * @param problem null if none has failed
     * @param isJudged whether one has succeeded
     */
    record HooksEnded(@Nullable String problem, boolean isJudged) implements Result {}

    record HistoryRead(TagHistory history) implements Result {}

    record Cancelled() implements Result {}

    record Failed(Status problem) implements Result {}
}
