package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.artifact.ArtifactHandover.TagAction;
import dev.fileswarm.agent.artifact.ArtifactHandover.TagPlan;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A thief has moved "stable" to the owner's v2, pushed v900 as "extra", and raised the limits of a removed writer. */
@NullMarked
class ArtifactHandoverTest {
    private static final ArtifactName MODEL = new ArtifactName("model");
    private static final PeerKey KEY = TestSigner.fresh().key();
    private static final PeerName WRITER = new PeerName("ci");
    private static final ArtifactReview REVIEW = new ArtifactReview(
            new SuccessionClient.Artifact(MODEL, 900, 9_000),
            List.of(version(900), version(2), version(1)),
            new TreeMap<>(Map.of(
                    "extra",
                    new TagHistory(List.of(move(9_000, 900))),
                    "latest",
                    new TagHistory(List.of(move(20, 2))),
                    "stable",
                    new TagHistory(List.of(move(30, 2), move(10, 1))))),
            List.of(new SignedWriters.Writer(WRITER, KEY, 5_000L, 50_000L, null)),
            List.of(),
            List.of());

    @Test
    void theLimitsEndAtTheLastRecordsThatStay() {
        ArtifactHandover plan = disowning(new Reference.Version(900));

        assertThat(plan.lastNumber()).isEqualTo(2);
        assertThat(plan.lastCounter()).isEqualTo(30);
        assertThat(plan.disowned()).containsExactly(900L);
        assertThat(plan.writers()).containsExactly(new SignedWriters.Writer(WRITER, KEY, 2L, 30L, null));
    }

    @Test
    void aDisownedTagGoesBackAndOneWithoutAValidMoveIsRemoved() {
        ArtifactHandover plan = disowning(new Reference.Tag("stable"));

        assertThat(plan.tags())
                .extracting(TagPlan::action)
                .containsExactly(TagAction.REMOVE, TagAction.RENEW, TagAction.ROLL_BACK);
        assertThat(plan.tags().getLast().target()).isEqualTo(version(1));
        assertThat(Json.parse(Json.text(plan), ArtifactHandover.class)).contains(plan);
    }

    private static ArtifactHandover disowning(Reference.Selector selector) {
        return ArtifactHandover.of(REVIEW, List.of(selector), _ -> false);
    }

    private static SignedVersion version(int number) {
        return new SignedVersion(
                new PeerName("anna"),
                KEY,
                MODEL,
                number,
                ArtifactAgents.tree(number),
                ArtifactAgents.BODY,
                9,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                "",
                0);
    }

    private static TagHistory.Move move(long counter, long version) {
        return new TagHistory.Move(counter, version, Map.of(), "", Outcome.GOOD, false, null, Phase.RELEASED, 1, 1, 0);
    }
}
