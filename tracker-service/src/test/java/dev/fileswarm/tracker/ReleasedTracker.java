package dev.fileswarm.tracker;

import static dev.fileswarm.protocol.Releases.OLDEST;
import static dev.fileswarm.protocol.Releases.isTooOld;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.fileswarm.tracker.peer.member.Operators;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.OperatorToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The data that a released tracker stored, and the responses that it gave from it. See tests/compatibility/record.py. */
public enum ReleasedTracker {
    FIRST("8ed057a2"),
    SECOND("5dbcfcf4"),
    THIRD("0d969d30"),
    FOURTH("5ba8e579"),
    FIFTH("0fa25e44"),
    SIXTH("0f416fab"),
    SEVENTH("f0529e2b"),
    EIGHTH("f8b64eb8"),
    NINTH("e9d27d72"),
    TENTH("630f9de7"),
    /** Has only the scenario of supplement.py, so {@link Releases} leaves it out. */
    TENTH_SUPPLEMENT("8f35f3a9");

    private final String commit;

    ReleasedTracker(String commit) {
        this.commit = commit;
    }

    public Path fixture(String name) {
        return Path.of("..", "tests", "compatibility", commit, name);
    }

    /** Reads a file below the peers' folder. */
    public byte[] peerFile(String name) {
        try (ZipFile zip = new ZipFile(fixture("peers.zip").toFile())) {
            return zip.getInputStream(zip.getEntry(name)).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Decodes the blocks of a PEM text. */
    public static List<byte[]> pem(String text) {
        return Pattern.compile("-----BEGIN [A-Z ]+-----([^-]+)")
                .matcher(text)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
    }

    /** A home's file has the private key and then the public one, as PEM. */
    public KeyPair keys(String file) throws GeneralSecurityException {
        List<byte[]> blocks = pem(new String(peerFile(file), StandardCharsets.US_ASCII));
        KeyFactory keys = KeyFactory.getInstance("Ed25519");
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(blocks.getLast())),
                keys.generatePrivate(new PKCS8EncodedKeySpec(blocks.getFirst())));
    }

    /** By collection: an object with the arrays "indexes" and "documents". */
    public BsonDocument collections() throws IOException {
        return BsonDocument.parse(Files.readString(fixture("documents.json")));
    }

    /** Creates the released indexes and documents in an empty database. */
    public void restoreInto(String uri) throws IOException {
        try (MongoClient client = MongoClients.create(uri)) {
            MongoDatabase database = client.getDatabase(new ConnectionString(uri).getDatabase());
            collections().forEach((name, dump) -> restore(database, name, dump.asDocument()));
        }
    }

    private static void restore(MongoDatabase database, String name, BsonDocument dump) {
        BsonArray indexes = new BsonArray();
        for (BsonValue value : dump.getArray("indexes")) {
            BsonDocument index = value.asDocument();
            index.remove("ns");
            if (!index.getString("name").getValue().equals("_id_")) indexes.add(index);
        }
        if (!indexes.isEmpty()) {
            database.runCommand(new BsonDocument("createIndexes", new BsonString(name)).append("indexes", indexes));
        }
        List<BsonDocument> documents =
                dump.getArray("documents").stream().map(BsonValue::asDocument).toList();
        if (!documents.isEmpty())
            database.getCollection(name, BsonDocument.class).insertMany(documents);
    }

    /** Starts today's tracker on a store with the released data. */
    public TestTracker startOn(String uri) {
        String recordedAt = Api.JSON
                .readTree(fixture("recording.json"))
                .required("recordedAt")
                .asString();
        TestTracker tracker =
                TestTracker.startOn(uri, Map.of(ClockAtRecording.PROPERTY, recordedAt), ClockAtRecording.class);
        tracker.bean(Operators.class)
                .admit(OperatorToken.in(new DataFolder(fixture("tracker"))).text());
        return tracker;
    }

    /** Repeats the recorded requests in order. A response may have more fields than the released one. */
    public void assertRespondsAsReleased(TestTracker tracker) {
        JsonNode exchanges = Api.JSON.readTree(fixture("exchanges.json"));
        assertThat(exchanges).isNotEmpty();
        for (JsonNode exchange : exchanges) {
            if (!exchange.required("method").asString().equals("GET")) markAsUpgraded(tracker, exchange);
            // A tracker indexes its listings in the background after a start.
            if (exchange.required("path").asString().startsWith("/api/v1/paths"))
                await().atMost(Duration.ofSeconds(30))
                        .pollDelay(Duration.ZERO)
                        .dontCatchUncaughtExceptions()
                        .untilAsserted(() -> assertRespondsAsReleased(tracker, exchange));
            else assertRespondsAsReleased(tracker, exchange);
        }
    }

    /**
     * The tracker refuses the heartbeat of an agent that has reported an old version. Only that version is then replaced in the store,
     * because a new sign-in would also replace the session, which the remaining requests read.
     */
    private static void markAsUpgraded(TestTracker tracker, JsonNode exchange) {
        if (!(exchange.get("response") instanceof ObjectNode response && response.has("agentVersion"))) return;
        if (!isTooOld(response.required("agentVersion").asString())) return;
        if (exchange.required("path").asString().endsWith("/heartbeat")) {
            send(tracker, exchange).isProblem(503, "agent-too-old");
            TestPeer.unregistered(tracker.api(), exchange.required("caller").asString())
                    .recordVersion(tracker, OLDEST);
        }
        response.put("agentVersion", OLDEST);
    }

    private static Api.Answer send(TestTracker tracker, JsonNode exchange) {
        return tracker.api()
                .as(exchange.required("token").asString())
                .send(
                        exchange.required("method").asString(),
                        exchange.required("path").asString(),
                        exchange.hasNonNull("body") ? exchange.get("body") : null);
    }

    private static void assertRespondsAsReleased(TestTracker tracker, JsonNode exchange) {
        Api.Answer answer =
                send(tracker, exchange).is(exchange.required("status").asInt());
        JsonNode released = exchange.required("response");
        // A rollout has this field only in the first seconds after a tracker's start.
        released.findParents("recovering").forEach(rollout -> ((ObjectNode) rollout).remove("recovering"));
        JsonNode actual = answer.json();
        removeAddedFields(actual, released);
        assertThat(actual).as(answer.request()).isEqualTo(released);
    }

    private static void removeAddedFields(JsonNode actual, JsonNode released) {
        if (actual instanceof ObjectNode object && released.isObject()) {
            object.retain(released.propertyNames());
            object.forEachEntry((name, value) -> removeAddedFields(value, released.get(name)));
        } else if (actual instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) removeAddedFields(array.get(i), released.path(i));
        }
    }

    /**
     * Stops the clock at the time of the recording, before any sweeper runs. No recorded token, message or lease then expires,
     * however slow the machine is.
     */
    static final class ClockAtRecording implements BeanPostProcessor, EnvironmentAware {
        static final String PROPERTY = "test.recorded-at";

        private Instant recordedAt;

        @Override
        public void setEnvironment(Environment environment) {
            recordedAt = Instant.parse(environment.getRequiredProperty(PROPERTY));
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof TestClock clock) {
                clock.stop();
                clock.advance(Duration.between(clock.instant(), recordedAt));
            }
            return bean;
        }
    }
}
