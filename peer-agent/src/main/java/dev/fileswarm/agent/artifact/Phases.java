package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.tracker.RolloutClient;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.Reference;

/** Finds out how far the rollout of a move is. Asks the tracker only if the move has a strategy. Thread-safe. */
final class Phases {
    enum Phase {
        /** Not every subscriber may switch yet. */
        GATED,
        /** The same, but readers have nothing to wait for. */
        UNTRIED,
        RELEASED,
        HALTED,
        /** The tag has moved again since the move was read. */
        SUPERSEDED
    }

    private final RolloutClient tracker;

    Phases(RolloutClient tracker) {
        this.tracker = tracker;
    }

    Phase of(SignedTag move) throws TrackerException {
        if (!Strategy.presentIn(move.attributes())) return Phase.RELEASED;
        SignedVersion version = move.version();
        Rollout rollout = tracker.rollout(version.owner(), version.name(), new Reference.Tag(move.name()));
        if (rollout.counter() != move.counter()) return Phase.SUPERSEDED;
        if (rollout.halted()) return Phase.HALTED;
        if (rollout.released()) return Phase.RELEASED;
        return rollout.holdsReadersBack() ? Phase.GATED : Phase.UNTRIED;
    }
}
