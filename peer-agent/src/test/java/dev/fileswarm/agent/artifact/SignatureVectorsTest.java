package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.agent.tracker.artifact.SignedSuccession;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Credential;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The agent agrees with docs/internals/signature-vectors.json, which the tracker's tests read too. */
@NullMarked
class SignatureVectorsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final JsonNode VECTORS = JSON.readTree(Path.of("..", "docs", "internals", "signature-vectors.json"));
    private static final String TRACKER_ID = text("/cluster/trackerId");
    private static final PeerKey CLUSTER_KEY = PeerKey.parse(text("/cluster/publicKey"));
    private static final PeerName NAME = new PeerName(text("/member/name"));
    private static final TestSigner MEMBER = TestSigner.ofVector(VECTORS.get("member"));
    private static final Instant EXPIRY =
            Instant.ofEpochSecond(VECTORS.get("expiresAt").asLong());

    static final JsonNode CHALLENGES = VECTORS.get("challenges");
    static final JsonNode GRANTS = VECTORS.get("grants");
    static final JsonNode MIRROR_RECORDS = VECTORS.get("mirrorRecords");

    private final Signatures signatures = new Signatures(TRACKER_ID);

    @ParameterizedTest(name = "{index}")
    @FieldSource("CHALLENGES")
    void answersAChallengeWithTheSameSignature(JsonNode vector) throws IOException {
        var ports = new SignOn.ListenPorts(
                vector.get("tcpPort").asInt(), vector.get("udpPort").asInt());
        Object challenge = Map.of("nonce", vector.get("nonce"), "trackerId", TRACKER_ID, "expiresAt", EXPIRY);
        List<JsonNode> sent = new CopyOnWriteArrayList<>();
        try (FakeTracker tracker = FakeTracker.start();
                TrackerClient client = new TrackerClient(
                        List.of(TrackerAddress.parse(tracker.url())),
                        TrackerProxy.DIRECT,
                        CallPolicy.QUICK,
                        RetryListener.NONE)) {
            tracker.intercept(request -> {
                if (request.getTarget().endsWith("/tracker")) return null;
                if (request.getTarget().endsWith("/challenges"))
                    return FakeTracker.json(201, "application/json", challenge);
                sent.add(JSON.readTree(request.getBody().utf8()).get("signature"));
                return FakeTracker.problem(403, "banned", "The test needs no session.");
            });
            SignOn signOn = new SignOn(client, MEMBER, TRACKER_ID);

            assertThatThrownBy(() -> {
                        if (vector.get("purpose").asString().equals("register")) signOn.register(NAME, ports, null);
                        else signOn.signIn(NAME, ports);
                    })
                    .isInstanceOf(TrackerProblemException.class);
        }

        assertThat(sent).containsOnly(vector.get("signature"));
    }

    @Test
    void verifiesTheSuccession() {
        SignedSuccession change = Json.parse(VECTORS.at("/succession/record").toString(), SignedSuccession.class)
                .orElseThrow();

        assertThat(signatures.payload(change)).asString(StandardCharsets.UTF_8).isEqualTo(text("/succession/payload"));
        assertThat(signatures.isValid(change)).isTrue();
        assertThat(new Signatures("another cluster").isValid(change)).isFalse();
    }

    @Test
    void readsTheCredential() {
        String text = text("/credential/text");

        assertThat(Credential.verify(text, CLUSTER_KEY))
                .isEqualTo(new Credential(text, TRACKER_ID, NAME, MEMBER.key(), EXPIRY));
        assertThatIllegalArgumentException().isThrownBy(() -> Credential.verify(text, MEMBER.key()));
    }

    @ParameterizedTest(name = "{index}")
    @FieldSource("GRANTS")
    void derivesTheScopeAndReadsItsGrant(JsonNode vector) {
        String text = vector.get("text").asString();
        Scope scope = Scope.ofVersion(
                vector.get("owner").asString(),
                vector.get("artifact").asString(),
                Map.of("private", vector.get("salt").asString()));

        assertThat(scope.id()).isEqualTo(vector.get("scope").asString());
        assertThat(Grant.verify(text, CLUSTER_KEY))
                .contains(
                        new Grant(text, scope, MEMBER.key(), vector.get("epoch").asLong(), EXPIRY));
        assertThat(Grant.verify(text, MEMBER.key())).isEmpty();
    }

    @Test
    void readsAndProvesTheWriterKey() {
        WriterKey writer = WriterKey.parse(text("/writerKey/secret"));

        assertThat(writer.key()).hasToString(text("/writerKey/publicKey"));
        assertThat(writer.secret()).isEqualTo(text("/writerKey/secret"));
        assertThat(signatures.prove(writer, MEMBER.key())).isEqualTo(text("/writerKey/signature"));
    }

    @ParameterizedTest(name = "{index}")
    @FieldSource("MIRROR_RECORDS")
    void signsAndVerifiesAMirrorRecord(JsonNode vector) {
        MirrorRecord record = JSON.treeToValue(vector.get("record"), MirrorRecord.class);

        assertThat(signatures.payload(NAME, record))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("payload").asString());
        assertThat(signatures.sign(NAME, record.withSignature(CLUSTER_KEY, ""), MEMBER))
                .isEqualTo(record);
        assertThat(signatures.isValid(NAME, record)).isTrue();
        assertThat(signatures.isValid(new PeerName("ben"), record)).isFalse();
    }

    private static String text(String pointer) {
        return VECTORS.requiredAt(pointer).asString();
    }
}
