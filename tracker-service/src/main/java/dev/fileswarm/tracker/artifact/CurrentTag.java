package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;

/** The last move of a tag, as it was read from the store. {@link TagLookup#view} adds its version. */
public final class CurrentTag {
    private final TagId id;
    private final PeerInfo owner;
    private final ArtifactDocument artifact;
    private final TagMove move;
    private final Audience audience;

    CurrentTag(PeerInfo owner, ArtifactDocument artifact, TagMove move, Audience audience) {
        this.id = TagId.of(owner.name(), artifact.name(), move.name());
        this.owner = owner;
        this.artifact = artifact;
        this.move = move;
        this.audience = audience;
    }

    /** The id, with the owner's name as it was registered. */
    public TagId id() {
        return id;
    }

    public long counter() {
        return move.counter();
    }

    public Strategy strategy() {
        return Strategy.of(move.attributes());
    }

    public PeerInfo owner() {
        return owner;
    }

    ArtifactDocument artifact() {
        return artifact;
    }

    public TagMove move() {
        return move;
    }

    public Audience audience() {
        return audience;
    }
}
