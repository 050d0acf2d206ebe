package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The agent agrees with docs/internals/artifact-vectors.json, which the tracker's tests read too. */
class ArtifactVectorsTest {
    private static final JsonNode VECTORS =
            new JsonMapper().readTree(Path.of("..", "docs", "internals", "artifact-vectors.json"));
    private static final PeerKey KEY = PeerKey.parse(VECTORS.get("publicKey").asString());
    private static final PeerName OWNER = new PeerName("anna");
    private static final ArtifactName NAME = new ArtifactName("any");

    private final Signatures signatures = new Signatures(VECTORS.get("cluster").asString());

    static Stream<JsonNode> signed() {
        return Stream.concat(
                VECTORS.get("signatures").valueStream(),
                VECTORS.get("signaturesWithAttributes").valueStream());
    }

    static Stream<String> validNames() {
        return VECTORS.get("validNames").valueStream().map(JsonNode::asString);
    }

    static Stream<String> invalidNames() {
        return VECTORS.get("invalidNames").valueStream().map(JsonNode::asString);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("signed")
    void buildsTheSamePayloadsAndSignatures(JsonNode vector) throws Exception {
        SignedTag tag = receive(vector.get("tag"), client -> client.tag(OWNER, NAME, Reference.Tag.LATEST));
        Signer signer = TestSigner.ofVector(VECTORS);

        assertThat(signatures.payload(tag.version()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("versionPayload").asString());
        assertThat(signatures.payload(tag))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("tagPayload").asString());
        assertThat(signatures.sign(tag.version().withSignature(""), signer)).isEqualTo(tag.version());
        assertThat(signatures.sign(tag.withSignature(""), signer)).isEqualTo(tag);
        assertThat(signatures.isValid(tag, KEY)).isTrue();
        assertThat(signatures.isValid(tag.version(), KEY)).isTrue();
        assertThat(new Signatures("another-cluster").isValid(tag, KEY)).isFalse();
    }

    @Test
    void buildsTheSamePayloadAndSignatureForAListOfWriters() throws Exception {
        SignedWriters list = receive(
                VECTORS.at("/writers/list"),
                client -> client.writers(OWNER, NAME).orElseThrow());

        assertThat(signatures.payload(list))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(VECTORS.at("/writers/payload").asString());
        assertThat(signatures.sign(list.withSignature(""), TestSigner.ofVector(VECTORS)))
                .isEqualTo(list);
        assertThat(signatures.isValid(list, KEY)).isTrue();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("validNames")
    void acceptsValidNames(String name) {
        assertThat(new ArtifactName(name).value()).isEqualTo(name);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalidNames")
    void rejectsInvalidNamesAndStatesTheRule(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ArtifactName(name))
                .withMessageContaining("1 to 255 bytes");
    }

    private interface Call<T> {
        T make(ArtifactClient client) throws IOException;
    }

    /** Parses the JSON as the tracker's answer. A vector has only the signed fields of one. */
    private static <T> T receive(JsonNode answer, Call<T> call) throws IOException {
        try (FakeTracker tracker = FakeTracker.start();
                TrackerClient client = new TrackerClient(
                        List.of(TrackerAddress.parse(tracker.url())),
                        TrackerProxy.DIRECT,
                        CallPolicy.QUICK,
                        (failure, attempt, of) -> {})) {
            tracker.interceptOutsideContract(request -> FakeTracker.json(200, "application/json", answer));
            return call.make(client.artifacts());
        }
    }
}
