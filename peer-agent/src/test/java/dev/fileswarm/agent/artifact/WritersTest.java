package dev.fileswarm.agent.artifact;

import static dev.fileswarm.agent.artifact.ArtifactAgents.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writers, at a tracker that stores whatever it is sent. Each test starts with ci as the writer of anna/model. */
@Tag("slow")
@Tag("members")
class WritersTest {
    private static final Reference MODEL = Reference.parse("anna/model");
    private static final PeerName CI = new PeerName("ci");

    private final TestSigner annasKey = TestSigner.fresh();
    private final TestSigner cisKey = TestSigner.fresh();
    private ArtifactAgents agents;
    private FakeTracker tracker;
    private Artifacts anna;
    private Artifacts ci;
    private Artifacts ben;

    @BeforeEach
    void start(@TempDir Path homes) throws Exception {
        agents = new ArtifactAgents(homes);
        tracker = agents.tracker();
        anna = agents.agent("anna", annasKey, "anna");
        ci = agents.agent("ci", cisKey, "ci");
        ben = agents.agent("ben");
        assertThat(anna.writers().add(MODEL, CI).changed()).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        agents.stop();
    }

    @Test
    void ownerAndWriterShareOneSequenceAndMoveToEachOthersVersions() throws Exception {
        assertThat(push(ci, 1).version().reference()).hasToString("anna/model:v1");
        assertThat(push(anna, 1).moved()).isFalse();
        push(anna, 2);
        assertThat(ci.moves()
                        .rollBack(MODEL, Reference.Tag.LATEST, Strategy.NONE, false)
                        .moved())
                .isTrue();
        ci.moves().tag(Reference.parse("anna/model:v2"), new Reference.Tag("stable"));

        assertThat(ben.lookup().accept(MODEL, lastMove()).number()).isOne();
        assertThat(ben.lookup()
                        .resolve(Reference.parse("anna/model:stable"))
                        .version()
                        .number())
                .isEqualTo(2);
        assertThat(ben.lookup().versions(MODEL, 9))
                .extracting(ArtifactVersion::pushedBy)
                .containsExactly("anna", "ci");
        assertThat(agents.knownPeers("ben").keyOf(FakeTracker.TRACKER_ID, new PeerName("anna")))
                .contains(annasKey.key());
    }

    @Test
    void othersCannotPushAndAWriterCannotRemoveOrAddWriters() throws Exception {
        push(ci, 1);

        assertThat(assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> push(ben, 2))
                        .advice()
                        .text())
                .endsWith("fileswarm writers model add ben");
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ci.removals().remove(MODEL, true));
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ci.removals().untag(MODEL, Reference.Tag.LATEST));
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ci.writers().add(MODEL, new PeerName("ben")));
        assertFails(Kind.USAGE, "yourself", () -> anna.writers().add(MODEL, new PeerName("anna")));
        assertFails(Kind.NOT_FOUND, "writer-not-found", () -> anna.writers().remove(MODEL, new PeerName("ben")));
    }

    @Test
    void aRemovedWritersEarlierRecordsStayValidAndLaterOnesAreRefused() throws Exception {
        push(ci, 1);
        SignedTag earlier = lastMove();

        assertThat(anna.writers().remove(MODEL, CI).changed()).isTrue();

        assertThat(anna.writers().remove(MODEL, CI).changed()).isFalse();
        assertThat(ben.lookup().resolve(MODEL).version().number()).isOne();
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> push(ci, 2));
        assertRefused("not-a-writer", move(earlier.counter() + 1, "ci", cisKey, earlier.version()));
        assertRefused("not-a-writer", move(earlier.counter(), "ci", cisKey, version(2, "ci", cisKey)));

        assertThat(anna.writers().add(MODEL, CI).changed()).isTrue();
        assertThat(push(ci, 2).created()).isTrue();
        assertThat(ben.writers().list(MODEL))
                .extracting(ArtifactWriter::removed)
                .containsExactly(false);
    }

    @Test
    void aRemovedWriterCannotRedirectItsLastMove() throws Exception {
        push(ci, 1);
        push(ci, 2);
        SignedTag last = lastMove();
        anna.writers().remove(MODEL, CI);
        ben.lookup().accept(MODEL, last);

        assertRefused("tag-replayed", move(last.counter(), "ci", cisKey, version(1, "ci", cisKey)));
    }

    @Test
    void aRecordMustBeSignedWithTheKeyThatTheOwnerListed() {
        TestSigner other = TestSigner.fresh();

        assertRefused("not-a-writer", move(1, "eve", other, version(1, "eve", other)));
        assertRefused("bad-signature", move(1, "ci", other, version(1, "ci", cisKey)));
        assertRefused("bad-signature", move(1, "ci", cisKey, version(1, "ci", other)));
    }

    @Test
    void aReplayedListDoesNotRestoreARemovedWriter() throws Exception {
        push(ci, 1);
        Map<String, Object> older = tracker.artifacts.writers("anna", "model");
        anna.writers().remove(MODEL, CI);
        ben.lookup().resolve(MODEL);

        tracker.artifacts.setWriters("anna", "model", older);
        push(ci, 2); // has not seen its removal

        assertFails(Kind.INTEGRITY, "not-a-writer", () -> ben.lookup().resolve(MODEL));
        assertThat(ben.lookup().versions(MODEL, 9))
                .extracting(ArtifactVersion::number)
                .containsExactly(1L);
        assertThat(ben.lookup().tags(MODEL)).isEmpty();

        anna.writers().remove(MODEL, CI);
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> push(ci, 3));
        assertThat(push(anna, 2).created()).isTrue();
        assertThat(ben.lookup().resolve(MODEL).version().reference()).hasToString("anna/model:v3");
    }

    @Test
    void aListThatTheOwnerDidNotSignForThisArtifactIsRefused() throws Exception {
        push(ci, 1);
        Map<String, Object> list = tracker.artifacts.writers("anna", "model");

        tracker.artifacts.setWriters("anna", "other", list);
        assertFails(Kind.INTEGRITY, "bad-signature", () -> ben.writers().list(Reference.parse("anna/other")));

        list.put(
                "writers",
                List.of(Map.of("name", "ci", "key", TestSigner.fresh().key().toString())));
        tracker.artifacts.setWriters("anna", "model", list);
        assertFails(Kind.INTEGRITY, "bad-signature", () -> ben.lookup().resolve(MODEL));
    }

    @Test
    void aListOfAnotherKeyThanThePinnedOneIsRefused() throws Exception {
        push(ci, 1);
        agents.knownPeers("ben")
                .pin(
                        FakeTracker.TRACKER_ID,
                        new PeerName("anna"),
                        TestSigner.fresh().key());

        assertFails(Kind.INTEGRITY, "key-changed", () -> ben.lookup().resolve(MODEL));
    }

    private static PublishedVersion push(Artifacts agent, int seed) throws AgentException, IOException {
        return ArtifactAgents.push(agent, "anna/model", seed, Strategy.NONE);
    }

    private SignedTag lastMove() throws IOException {
        try (TrackerClient client = agents.client()) {
            return client.artifacts().tag(MODEL.owner(), MODEL.name(), Reference.Tag.LATEST);
        }
    }

    private void assertRefused(String code, SignedTag move) {
        assertFails(Kind.INTEGRITY, code, () -> ben.lookup().accept(MODEL, move));
    }

    private static SignedTag move(long counter, String writer, TestSigner key, SignedVersion version) {
        return new Signatures(FakeTracker.TRACKER_ID)
                .sign(new SignedTag("latest", counter, Map.of("writer", writer), "", version), key);
    }

    private SignedVersion version(int number, String writer, TestSigner key) {
        SignedVersion version = new SignedVersion(
                MODEL.owner(),
                annasKey.key(),
                MODEL.name(),
                number,
                ArtifactAgents.tree(number),
                ArtifactAgents.BODY,
                9,
                1,
                Instant.EPOCH,
                "",
                Map.of("writer", writer),
                "",
                0);
        return new Signatures(FakeTracker.TRACKER_ID).sign(version, key);
    }
}
