package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new key signs for a tag that was released in batches. The fake tracker swaps no keys, so one key plays both. */
@NullMarked
class SuccessorTest {
    private static final PeerName ANNA = new PeerName("anna");
    private static final Reference MODEL = Reference.parse("anna/model");
    private static final TestSigner KEY = TestSigner.fresh();

    private ArtifactAgents agents;
    private TrackerClient client;
    private Catalogue catalogue;

    @BeforeEach
    void pushInBatches(@TempDir Path homes) throws Exception {
        agents = new ArtifactAgents(homes);
        ArtifactAgents.push(
                agents.agent("anna", KEY, "former"), "model", 1, new Strategy(null, false, "25%", false, 0));
        client = agents.client();
        client.useToken(new SignOn(client, KEY, null)
                .signIn(ANNA, SignOn.ListenPorts.NONE)
                .token());
        catalogue = Catalogue.open(homes.resolve("new"));
    }

    @AfterEach
    void stop() throws Exception {
        catalogue.close();
        client.close();
        agents.stop();
    }

    @Test
    void renewalsStartNoBatchesButKeepTheirSizeForARollback() throws IOException {
        takeOver(current().attributes());
        takeOver(current().attributes());

        assertThat(Strategy.presentIn(current().attributes())).isFalse();
        assertThat(Strategy.NONE.keepingBatchOf(current().attributes()).batch()).isEqualTo("25%");
    }

    @Test
    void aRenewalSignsNothingThatOnlyTheTrackersHistoryClaims() throws IOException {
        takeOver(Map.of(MoveAttributes.PREVIOUS, "7"));

        assertThat(current().attributes()).containsKey(SignedTag.RENEWAL).doesNotContainKey(MoveAttributes.PREVIOUS);
    }

    @Test
    void aTagThatARestoreHasSetBackIsNotSignedAgain() throws IOException {
        SignedTag restored = current();
        SignedVersion lost = new SignedVersion(
                ANNA,
                KEY.key(),
                MODEL.name(),
                2,
                ArtifactAgents.tree(2),
                ArtifactAgents.BODY,
                9,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                "",
                0);
        new VersionHistory(catalogue).record(new SignedTag("latest", restored.counter() + 1, Map.of(), "", lost));

        assertThat(takeOver(restored.attributes())).containsExactly(MODEL);
        assertThat(current()).isEqualTo(restored);
    }

    private SignedTag current() throws IOException {
        return client.artifacts().tag(ANNA, MODEL.name(), Reference.Tag.LATEST);
    }

    private List<Reference> takeOver(Map<String, String> attributesInHistory) throws IOException {
        SignedTag tag = current();
        TagHistory history = new TagHistory(List.of(new TagHistory.Move(
                tag.counter(), 1, attributesInHistory, "", Outcome.GOOD, false, null, Phase.RELEASED, 1, 1, 0)));
        SuccessionClient.Artifact artifact = new SuccessionClient.Artifact(MODEL.name(), 1, tag.counter());
        ArtifactReview review = new ArtifactReview(
                artifact, List.of(tag.version()), new TreeMap<>(Map.of("latest", history)), null, List.of(), List.of());
        Handover handover = Handover.sign(
                FakeTracker.TRACKER_ID,
                new SuccessionClient.Review(ANNA, KEY.key(), "", List.of(artifact)),
                List.of(ArtifactHandover.of(review, List.of(), _ -> false)),
                KEY,
                KEY);
        return new Successor(handover, client, KEY, agents.knownPeers("new"), catalogue, Clock.system()).takeOver();
    }
}
