package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Phase;
import org.jspecify.annotations.NullMarked;

/**
 * What the tracker asks of a subscriber for one tag. Only the move is signed, and its signatures have not been checked.
 *
 * @param phase that of the {@link Rollout}
 * @param attempt the number of retries
 * @param maySwitch whether it is this subscriber's turn
 */
@NullMarked
public record Assignment(SignedTag move, Phase phase, int attempt, boolean maySwitch) {
    public Assignment {
        Required.field("move", move);
        Required.field("phase", phase);
    }

    /** The tag that it is about. */
    public Reference reference() {
        return new Reference(move.version().owner(), move.version().name(), new Reference.Tag(move.name()));
    }
}
