package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.TagId;

/** A change that event streams may want to hear of. Published inside the process, after the write. */
public sealed interface RolloutEvent {
    /** The tag moved, or the rollout's phase, attempt or canaries changed. */
    record Assigned(TagId tag) implements RolloutEvent {}

    /** A subscriber of the tag came, left or changed its state. */
    record Progressed(TagId tag) implements RolloutEvent {}
}
