package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.List;

/** Makes tags for tests that have no store. */
public final class TestTags {
    private TestTags() {}

    public static CurrentTag of(PeerInfo owner, TagMove move) {
        ArtifactDocument artifact = new ArtifactDocument(
                "",
                owner.name().lowerCase(),
                "model",
                "",
                List.of(),
                move.number(),
                move.counter(),
                0,
                null,
                move,
                List.of(),
                ArtifactDocument.ChainUse.NONE,
                null);
        return new CurrentTag(owner, artifact, move, Audience.PUBLIC);
    }
}
