package dev.fileswarm.tracker.peer.signing;

import static dev.fileswarm.tracker.SignatureVectors.MEMBER;
import static dev.fileswarm.tracker.SignatureVectors.TRACKER_ID;
import static dev.fileswarm.tracker.SignatureVectors.at;
import static dev.fileswarm.tracker.SignatureVectors.bytes;
import static dev.fileswarm.tracker.SignatureVectors.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Proof;
import dev.fileswarm.protocol.signing.Purpose;
import dev.fileswarm.protocol.signing.Scope;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.store.StoreFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.data.mongodb.core.MongoTemplate;
import tools.jackson.databind.JsonNode;

/** The tracker agrees with the shared vectors of challenges, credentials and grants. */
@NullMarked
class IdentityVectorsTest {
    static final JsonNode CHALLENGES = at("/challenges");
    static final JsonNode GRANTS = at("/grants");

    private static Credentials credentials;

    @BeforeAll
    static void loadCluster(@TempDir Path folder) throws GeneralSecurityException {
        Clock clock = Clock.fixed(Instant.ofEpochSecond(at("/issuedAt").asLong()), ZoneOffset.UTC);
        byte[] privateKey = KeyFactory.getInstance("Ed25519")
                .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, bytes("/cluster/privateKey")))
                .getEncoded();
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                MongoClient client = MongoClients.create(store.connectionString())) {
            MongoTemplate mongo = new MongoTemplate(client, "fileswarm");
            mongo.insert(new ClusterDocument(
                    ClusterDocument.ID,
                    TRACKER_ID.getBytes(StandardCharsets.UTF_8),
                    StoreFormat.CURRENT,
                    privateKey,
                    bytes("/cluster/publicKey"),
                    new byte[0],
                    "",
                    Instant.EPOCH));
            credentials = new Credentials(new Cluster(mongo, clock), clock);
        }
    }

    @ParameterizedTest(name = "{index}")
    @FieldSource("CHALLENGES")
    void accepts_the_answer_to_a_challenge(JsonNode vector) {
        Proof proof = new Proof(
                Api.JSON.treeToValue(vector.get("purpose"), Purpose.class),
                TRACKER_ID,
                MEMBER.name(),
                vector.get("nonce").asString(),
                vector.get("tcpPort").asInt(),
                vector.get("udpPort").asInt());
        String signature = vector.get("signature").asString();

        assertThat(proof.payload())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(vector.get("payload").asString());
        assertThat(PeerKey.of(bytes("/member/publicKey")).verifies(proof.payload(), signature))
                .isTrue();
        assertThat(PeerKey.of(bytes("/cluster/publicKey")).verifies(proof.payload(), signature))
                .isFalse();
    }

    @Test
    void issues_the_same_credential() {
        assertThat(credentials.issue(MEMBER.name(), bytes("/member/publicKey")).text())
                .isEqualTo(text("/credential/text"));
    }

    @ParameterizedTest(name = "{index}")
    @FieldSource("GRANTS")
    void issues_the_same_grant(JsonNode vector) {
        String grant = credentials.grant(
                new Scope(vector.get("scope").asString()),
                MEMBER.key(),
                vector.get("epoch").asLong());

        assertThat(grant).isEqualTo(vector.get("text").asString());
    }
}
