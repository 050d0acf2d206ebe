package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.peer.transfer.Await;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TestSigner;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs today's commands and agents in the homes that a release wrote.
 *
 * <p>The tracker knows the peers' keys, and repeats the released tracker's answers about artifacts and rollouts. Every offer, holding,
 * block and message that a test sees comes from a home.
 */
final class ReleasedCluster {
    private static final String REPLAYED = "/api/v1/(artifacts|rollouts|assignments)[^?]*";

    private final Path folder;
    private final FakeTracker tracker;
    private final Map<String, Thread> agents = new LinkedHashMap<>();

    ReleasedCluster(Release release, Path folder) throws IOException, GeneralSecurityException {
        this.folder = folder;
        ReleasedFiles.restore(release, folder);
        tracker = startTracker(release);
        replayAnswers(release);
    }

    private static FakeTracker startTracker(Release release) throws IOException, GeneralSecurityException {
        JsonNode cluster = release.read("documents.json").requiredAt("/cluster/documents/0");
        KeyFactory keys = KeyFactory.getInstance("Ed25519");
        KeyPair clusterKeys = new KeyPair(
                PeerKey.of(bytes(cluster.required("publicKey"))).toPublicKey(),
                keys.generatePrivate(new PKCS8EncodedKeySpec(bytes(cluster.required("privateKey")))));
        FakeTracker tracker = FakeTracker.start(cluster.required("trackerId").asString(), new TestSigner(clusterKeys));
        tracker.features = Set.of();
        for (JsonNode peer : release.response("/api/v1/peers").required("items")) {
            if (peer.hasNonNull("key")) {
                tracker.addPeer(
                        peer.required("name").asString(),
                        PeerKey.parse(peer.required("key").asString()),
                        false);
            }
        }
        return tracker;
    }

    private void replayAnswers(Release release) {
        Map<String, JsonNode> answers = new HashMap<>();
        for (JsonNode exchange : release.read("exchanges.json")) {
            String path = exchange.required("path").asString();
            if (path.matches(REPLAYED)) answers.put("GET " + path, exchange.required("response"));
        }
        tracker.intercept(request -> {
            JsonNode answer =
                    answers.get(request.getMethod() + " " + request.getUrl().encodedPath());
            return answer == null ? null : FakeTracker.json(200, "application/json", answer);
        });
    }

    private static byte[] bytes(JsonNode extendedJson) {
        return Base64.getDecoder()
                .decode(extendedJson.requiredAt("/$binary/base64").asString());
    }

    FakeTracker tracker() {
        return tracker;
    }

    /** The name is left out, so that the agent has to find it in the released settings. */
    void startAgent(String peer) {
        startAgent(peer, "peer", "--bind", "127.0.0.1");
    }

    /** Runs a command that is the peer's agent, and returns once it is signed in. */
    void startAgent(String peer, String... command) {
        agents.put(peer, Thread.startVirtualThread(() -> commandLine(peer).run(command)));
        Await.until(() -> commandLine(peer).run("status", "--json").out().contains("\"trackerState\":\"connected\""));
    }

    void stopAgent(String peer) throws InterruptedException {
        commandLine(peer).run("stop");
        agents.remove(peer).join();
    }

    void stop() throws InterruptedException {
        for (String peer : List.copyOf(agents.keySet())) stopAgent(peer);
        tracker.close();
    }

    void awaitDownloads(String peer) {
        Await.until(() -> !fields(run(peer, "downloads"), "download", "state").contains("running"));
    }

    /** Returns the lines of {@code subscriptions} once each has reached its assigned version or has failed. */
    List<JsonNode> awaitSubscriptions(String peer) {
        Await.until(() -> fields(run(peer, "subscriptions"), "subscription", "state", "wantedVersion").stream()
                .allMatch(row -> row.matches("(live|failed) \\d+")));
        return run(peer, "subscriptions");
    }

    /** Commands run in the peer's folder, as they did for the recording. */
    CommandLineRunner commandLine(String peer) {
        return new CommandLineRunner(folder.resolve(peer))
                .with("FILESWARM_HOME", folder.resolve(peer).resolve("home").toString())
                .with("FILESWARM_TRACKER", tracker.url());
    }

    /** Runs a command that must succeed, and returns its JSON lines. */
    List<JsonNode> run(String peer, String... arguments) {
        List<String> words = new ArrayList<>(List.of("--json"));
        words.addAll(List.of(arguments));
        CommandLineRunner.Ran ran = commandLine(peer).run(words.toArray(String[]::new));
        assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
        return ran.out().lines().map(JsonMapper.shared()::readTree).toList();
    }

    /** For each line of the given type, the values of the named fields, joined by spaces. */
    static List<String> fields(List<JsonNode> lines, String type, String... names) {
        return lines.stream()
                .filter(line -> line.required("type").asString().equals(type))
                .map(line -> join(line, names))
                .toList();
    }

    static String join(JsonNode object, String... names) {
        return Arrays.stream(names)
                .map(name -> object.required(name).asString("null"))
                .collect(Collectors.joining(" "));
    }
}
