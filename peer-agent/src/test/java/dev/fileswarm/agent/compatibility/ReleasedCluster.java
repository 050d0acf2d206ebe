package dev.fileswarm.agent.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import okhttp3.HttpUrl;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs today's commands and agents in the homes that a release wrote.
 *
 * <p>The tracker knows the peers' keys, and repeats the released tracker's answers about artifacts, rollouts and mirrors. Every offer,
 * holding, block, message and grant that a test sees comes from a home.
 */
final class ReleasedCluster {
    private static final String REPLAYED =
            "/api/v1/(artifacts|archives|rollouts|assignments|invitations|audit)[^?]*|/api/v1/mirror-records.*"
                    + "|/api/v1/peers/[^/]+/successions";

    private static final Pattern VERSION_PATH = Pattern.compile("(/api/v1/artifacts/.+/versions)/(\\d+)");

    private final Path folder;
    private final FakeTracker tracker;
    private final Map<String, Thread> agents = new LinkedHashMap<>();
    private final Map<String, String> variables = new LinkedHashMap<>();

    /** To GET requests, by path. */
    private final Map<String, JsonNode> answers = new ConcurrentHashMap<>();

    /** Restores only the named peers, since all of them together have over a thousand files. */
    ReleasedCluster(Release release, Path folder, String... peers) throws IOException, GeneralSecurityException {
        this.folder =
                folder.toRealPath(); // a release records real paths, and the temporary folder may be behind a link
        ReleasedFiles.restore(release, this.folder, Set.of(peers));
        tracker = startTracker(release);
        replayAnswers(release);
    }

    private static FakeTracker startTracker(Release release) throws IOException, GeneralSecurityException {
        JsonNode cluster = release.read("documents.json").requiredAt("/cluster/documents/0");
        KeyFactory keys = KeyFactory.getInstance("Ed25519");
        KeyPair clusterKeys = new KeyPair(
                PeerKey.of(bytes(cluster.required("publicKey"))).toPublicKey(),
                keys.generatePrivate(new PKCS8EncodedKeySpec(bytes(cluster.required("privateKey")))));
        JsonNode storedId = cluster.required("trackerId"); // as bytes from the tenth release on
        String id = storedId.isString() ? storedId.asString() : new String(bytes(storedId), StandardCharsets.UTF_8);
        FakeTracker tracker = FakeTracker.start(id, new TestSigner(clusterKeys));
        // Agents check the stored grants, which last a day, against the tracker's clock.
        String recordedAt =
                release.read("recording.json").required("recordedAt").asString();
        tracker.clockAhead = Duration.between(Instant.now(), Instant.parse(recordedAt));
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
        for (JsonNode exchange : release.read("exchanges.json")) {
            String path = exchange.required("path").asString();
            if (path.matches(REPLAYED)) answers.putIfAbsent(path, exchange.required("response"));
        }
        tracker.interceptOutsideContract(request -> {
            HttpUrl url = request.getUrl();
            if (url.encodedPath().endsWith("/grants")) return FakeTracker.problem(503, "store-unavailable", "not now");
            if (request.getMethod().equals("PUT") && url.encodedPath().startsWith("/api/v1/archives/"))
                return new MockResponse.Builder().code(204).build();
            if (!request.getMethod().equals("GET")) return null;
            JsonNode answer = answerTo(url);
            if (answer != null && url.queryParameter("removedFrom") != null) answer = withRemoval(answer, url, release);
            if (answer != null) return FakeTracker.json(200, "application/json", answer);
            return isRemovedVersion(url.encodedPath())
                    ? FakeTracker.problem(404, "version-not-found", "no such version")
                    : null;
        });
    }

    /** The recorded sequences leave out removals, which the tracker's documents have. */
    private static JsonNode withRemoval(JsonNode sequence, HttpUrl url, Release release) {
        long through = release.read("documents.json")
                .at("/artifacts/documents")
                .valueStream()
                .filter(artifact -> url.encodedPath()
                        .endsWith("/" + join(artifact, "owner", "name").replace(' ', '/') + "/sequence"))
                .mapToLong(artifact -> Long.parseLong(
                        artifact.requiredAt("/removedThrough/$numberLong").asString()))
                .sum();
        return sequence.deepCopy().asObject().putPOJO("removed", Map.of("through", through, "versions", List.of()));
    }

    /** Whether a path names a version that the recorded list of its artifact lacks. */
    private boolean isRemovedVersion(String path) {
        Matcher version = VERSION_PATH.matcher(path);
        JsonNode list = version.matches() ? answers.get(version.group(1)) : null;
        return list != null
                && list.required("items")
                        .valueStream()
                        .noneMatch(item -> join(item, "number").equals(version.group(2)));
    }

    private @Nullable JsonNode answerTo(HttpUrl url) {
        String name = url.queryParameter("name");
        if (name != null && url.encodedPath().equals("/api/v1/artifacts")) return artifactsNamed(name);
        String kind = url.queryParameter("kind"); // the recording has one mirror record of each kind
        return answers.get(url.encodedPath() + (kind == null ? "" : "?kind=" + kind));
    }

    /** The recorded list is finn's and lacks the private artifact, so this one is made from the tags. */
    private JsonNode artifactsNamed(String name) {
        return page(answers.entrySet().stream()
                .filter(answer -> answer.getKey().endsWith("/" + name + "/tags/latest"))
                .map(Map.Entry::getValue)
                .map(tag -> Map.of("owner", tag.requiredAt("/version/owner"), "name", name, "latest", tag))
                .toList());
    }

    private static JsonNode page(List<?> items) {
        return JsonMapper.shared().valueToTree(Map.of("items", items));
    }

    /**
     * Loads an artifact's recorded versions into the tracker, which from then on answers for them itself and takes new ones. Each version
     * must have been pushed to the tag {@code latest}.
     */
    void acceptPushes(String owner, String name) throws IOException, InterruptedException {
        String artifact = "/api/v1/artifacts/" + owner + "/" + name;
        String rollout = "/api/v1/rollouts/" + owner + "/" + name + "/latest";
        JsonMapper json = JsonMapper.shared();
        tracker.artifacts.setWriters(
                owner, name, json.convertValue(recorded(artifact + "/writers"), new TypeReference<>() {}));
        List<JsonNode> moves =
                recorded(rollout + "/moves").required("items").valueStream().toList();
        Map<String, String> changes = changesOf(artifact);
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (JsonNode move : moves.reversed()) {
                ObjectNode version = recorded(artifact + "/versions/" + join(move, "version"))
                        .remove(List.of("owner", "ownerKey", "name", "completeCopies"));
                version.set(
                        "tag",
                        move.asObject()
                                .retain("counter", "attributes", "signature")
                                .put("name", "latest"));
                String change = changes.get(join(version, "number"));
                if (change != null) version.put("change", change);
                HttpRequest push = HttpRequest.newBuilder(URI.create(tracker.url() + artifact + "/versions"))
                        .header("Authorization", "Bearer recorded")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(version.toString()))
                        .build();
                HttpResponse<String> response = client.send(push, HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            }
        }
        answers.keySet()
                .removeIf(path ->
                        path.startsWith(rollout) || (path.startsWith(artifact + "/") && !path.endsWith("/readers")));
    }

    /** By the number of the version. Releases before the tenth have no changes. */
    private Map<String, String> changesOf(String artifact) {
        return answers.getOrDefault(artifact + "/changes", page(List.of()))
                .required("items")
                .valueStream()
                .collect(Collectors.toMap(item -> join(item, "number"), item -> join(item, "change")));
    }

    private ObjectNode recorded(String path) {
        return Objects.requireNonNull(answers.get(path), path).deepCopy().asObject();
    }

    /** Replaces the assignments, which are finn's at first, for all agents. */
    void assign(JsonNode assignments) {
        answer("/api/v1/assignments", assignments);
    }

    /** Replaces the answer to a GET request. */
    void answer(String path, JsonNode answer) {
        answers.put(path, answer.deepCopy());
    }

    /** Leaves the tracker only the mirror's patterns, so that an agent needs the records in its home. */
    void forgetMirroredRepository() {
        for (String kind : List.of("revision", "listing", "file"))
            answers.put("/api/v1/mirror-records?kind=" + kind, page(List.of()));
    }

    private static byte[] bytes(JsonNode extendedJson) {
        return Base64.getDecoder()
                .decode(extendedJson.requiredAt("/$binary/base64").asString());
    }

    /** Adds to the environment of later commands and agents. */
    void export(Map<String, String> environment) {
        variables.putAll(environment);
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
        // Without an agent, each status would read the whole home.
        await().until(() -> Files.exists(new Home(home(peer), null).file(HomeFile.AGENT_ADDRESS)));
        awaitCommand()
                .until(() ->
                        commandLine(peer).run("status", "--json").out().contains("\"trackerState\":\"connected\""));
    }

    /** Starts the peer's agent with a gateway, and returns a URL of that gateway. */
    URI startGateway(String peer, String... options) {
        startAgent(
                peer,
                Stream.concat(Stream.of("gateway", "--port", "0"), Stream.of(options))
                        .toArray(String[]::new));
        awaitCommand().until(() -> commandLine(peer).run("link", "dora/app:v2").status() == 0);
        return URI.create(join(run(peer, "link", "dora/app:v2").getLast(), "url"));
    }

    static String read(URI url) throws IOException {
        try (InputStream body = url.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void stopAgent(String peer) throws InterruptedException {
        commandLine(peer).run("stop");
        if (!agents.remove(peer).join(Duration.ofMinutes(2)))
            throw new AssertionError("the agent of " + peer + " has not stopped");
    }

    void stop() throws InterruptedException {
        for (String peer : List.copyOf(agents.keySet())) stopAgent(peer);
        tracker.close();
    }

    /** For a condition that runs a command. At the default interval, the commands would keep a processor busy. */
    static ConditionFactory awaitCommand() {
        return await().pollInterval(Duration.ofMillis(40));
    }

    void awaitDownloads(String peer) {
        awaitCommand()
                .until(() ->
                        !fields(run(peer, "downloads"), "download", "state").contains("running"));
    }

    /** Returns the lines of {@code subscriptions} once each has reached its assigned version or has failed. */
    List<JsonNode> awaitSubscriptions(String peer) {
        awaitCommand()
                .until(() -> fields(run(peer, "subscriptions"), "subscription", "state", "wantedVersion").stream()
                        .allMatch(row -> row.matches("(live|archived|failed) \\d+")));
        return run(peer, "subscriptions");
    }

    /** Returns the entry of {@code status} for the peer's sync of an artifact. */
    JsonNode sync(String peer, String artifact) {
        return run(peer, "status")
                .getLast()
                .required("watches")
                .valueStream()
                .filter(watch -> join(watch, "artifact").equals(artifact))
                .findFirst()
                .orElseThrow();
    }

    JsonNode awaitSync(String peer, String artifact, String state, long version) {
        return awaitCommand()
                .until(
                        () -> sync(peer, artifact),
                        sync -> join(sync, "state", "version").equals(state + " " + version));
    }

    /** Leaves out the files that a sync keeps for itself. */
    static String[] namesIn(Path synced) {
        return synced.toFile().list((_, name) -> !name.startsWith(OwnFiles.SYNC_PREFIX));
    }

    /** Commands run in the peer's folder, as they did for the recording. */
    CommandLineRunner commandLine(String peer) {
        assertThat(folder.resolve(peer)).as("a restored peer").exists();
        CommandLineRunner runner = new CommandLineRunner(folder.resolve(peer));
        variables.forEach(runner::with);
        return runner.with("FILESWARM_HOME", home(peer).toString()).with("FILESWARM_TRACKER", tracker.url());
    }

    Path home(String peer) {
        return folder.resolve(peer).resolve("home");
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
