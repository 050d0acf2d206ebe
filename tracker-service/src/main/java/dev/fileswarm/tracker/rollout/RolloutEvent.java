package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import java.util.List;

/** A change that event streams may want to hear of. Published inside the process, after the write. */
public sealed interface RolloutEvent {
    /**
     * The tag moved, the rollout's phase or attempt changed, the time of a soak is up, or it is the turn of some subscribers.
     *
     * @param only the subscribers that it concerns; empty for all
     */
    record Assigned(TagId tag, List<PeerName> only) implements RolloutEvent {}

    /** A subscriber of the tag came, left or changed its state. */
    record Progressed(TagId tag) implements RolloutEvent {}
}
