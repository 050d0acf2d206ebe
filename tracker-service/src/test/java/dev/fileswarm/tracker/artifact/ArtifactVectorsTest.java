package dev.fileswarm.tracker.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.SignatureVectors;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.signing.Signatures;
import dev.fileswarm.tracker.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The tracker agrees with docs/internals/artifact-vectors.json and signature-vectors.json, which the agent's tests read too. */
class ArtifactVectorsTest {
    private static final JsonNode VECTORS =
            Api.JSON.readTree(Path.of("..", "docs", "internals", "artifact-vectors.json"));

    static Stream<JsonNode> signed() {
        return Stream.concat(
                VECTORS.get("signatures").valueStream(),
                VECTORS.get("signaturesWithAttributes").valueStream());
    }

    static Stream<JsonNode> grants() {
        return SignatureVectors.at("/grants").valueStream();
    }

    static Stream<String> validNames() {
        return VECTORS.get("validNames").valueStream().map(JsonNode::asString);
    }

    static Stream<String> invalidNames() {
        return VECTORS.get("invalidNames").valueStream().map(JsonNode::asString);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("signed")
    void builds_the_same_payloads_and_accepts_their_signatures(JsonNode vector) {
        ObjectNode tag = (ObjectNode) vector.get("tag").deepCopy();
        ObjectNode request = (ObjectNode) tag.remove("version");
        ArtifactId id = ArtifactIds.of(
                new PeerName(request.remove("owner").asString()),
                request.remove("name").asString());
        PeerInfo owner = new PeerInfo(
                id.owner(),
                request.remove("ownerKey").asString(),
                true,
                Instant.EPOCH,
                Instant.EPOCH,
                List.of(),
                null,
                List.of(),
                false,
                null,
                false,
                List.of());
        VersionDocument version = Api.JSON
                .treeToValue(request.set("tag", tag), PublishRequest.class)
                .check(id, "member")
                .version();
        Payloads payloads = new Payloads(VECTORS.get("cluster").asString());

        byte[] versionPayload = version.payload(payloads, id);
        byte[] tagPayload = version.tag().payload(payloads, id, version.tree());

        assertThat(versionPayload)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("versionPayload").asString());
        assertThat(tagPayload)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("tagPayload").asString());
        assertThat(owner.hasSigned(versionPayload, version.signature())).isTrue();
        assertThat(owner.hasSigned(tagPayload, version.tag().signature())).isTrue();
        assertThat(owner.hasSigned(tagPayload, version.signature())).isFalse();
    }

    @Test
    void builds_the_same_payload_for_a_list_of_writers_and_accepts_its_signature() {
        ObjectNode request = (ObjectNode) VECTORS.at("/writers/list").deepCopy();
        ArtifactId id = ArtifactIds.of(
                new PeerName(request.remove("owner").asString()),
                request.remove("name").asString());
        PeerInfo owner = new PeerInfo(
                id.owner(),
                request.remove("ownerKey").asString(),
                true,
                Instant.EPOCH,
                Instant.EPOCH,
                List.of(),
                null,
                List.of(),
                false,
                null,
                false,
                List.of());
        WritersDocument list =
                Api.JSON.treeToValue(request, WritersRequest.class).toDocument(id, "member");

        byte[] payload = list.payload(new Payloads(VECTORS.get("cluster").asString()), id);

        assertThat(payload)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(VECTORS.at("/writers/payload").asString());
        assertThat(owner.hasSigned(payload, list.signature())).isTrue();
    }

    @Test
    void builds_the_same_payload_for_a_writer_key_and_accepts_its_proof() {
        JsonNode vector = SignatureVectors.at("/writerKey");

        byte[] payload = new Payloads(SignatureVectors.TRACKER_ID).ofWriterKey(SignatureVectors.MEMBER.key());

        assertThat(payload)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("payload").asString());
        assertThat(Signatures.isValid(
                        vector.get("publicKey").asString(),
                        payload,
                        vector.get("signature").asString()))
                .isTrue();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("grants")
    void derives_the_same_scope_from_a_list_of_readers(JsonNode vector) {
        ReadersDocument readers = new ReadersDocument(
                "id",
                vector.get("owner").asString() + "@0",
                vector.get("artifact").asString(),
                vector.get("salt").asString(),
                1,
                List.of(),
                0,
                null,
                null);

        assertThat(readers.scope().id()).isEqualTo(vector.get("scope").asString());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalidNames")
    void rejects_invalid_names_and_states_the_rule(String name) {
        assertThatThrownBy(() -> ArtifactIds.requireValidName(name))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("1 to 255 bytes");
    }
}
