package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static dev.fileswarm.agent.gateway.http.TestGateway.PATIENT;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a gateway fetches, caches and seeds. Anna holds the data, and each test starts ben's gateway with an empty cache. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(90)
@Tag("slow")
@Tag("gateway")
class GatewayCacheTest {
    private static final int MIB = 1 << 20;
    private static final int CHUNK = 256 << 10;
    private static final Duration BRIEF = Duration.ofMillis(500);

    /** More than the kernel buffers for a client that does not read. */
    private static final int LARGE = 16 * MIB;

    private TreeAgents agents;
    private TestGateway gateway;
    private Path folder;
    private int seed;

    @SuppressWarnings("ArrayRecordComponent") // Never compared or hashed.
    private record Offered(String name, byte[] bytes, ContentId id) {
        String path() {
            return "/files/" + name;
        }
    }

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        agents = new TreeAgents(shared);
    }

    @BeforeEach
    void makeFolder(@TempDir Path own) {
        folder = own;
    }

    @AfterEach
    void stopGateway() throws IOException {
        gateway.close();
        Folders.deleteRecursively(gateway.cacheFolder());
    }

    @AfterAll
    void stop() {
        agents.close();
    }

    private void startGateway(long cacheBytes, GatewaySettings.Bounds bounds) throws Exception {
        gateway = new TestGateway(agents.agent("ben"), TestGateway.onLoopback(cacheBytes, bounds));
    }

    private Offered offer(String peer, int sizeBytes) throws Exception {
        byte[] bytes = randomBytes(++seed, sizeBytes);
        Offered file = new Offered("file" + seed, bytes, TestTree.idOf(bytes));
        Path path = Files.write(folder.resolve(file.name()), bytes);
        agents.agent(peer).offer(new OfferRequest(List.of(path.toString()), null, null, false, false), NOBODY);
        await().until(() -> agents.chunksHeld(peer, file.id().toString()) > 0);
        return file;
    }

    private void download(Offered file) throws Exception {
        assertThat(Arrays.mismatch(gateway.get(file.path()).body(), file.bytes()))
                .as("first wrong byte")
                .isEqualTo(-1);
    }

    /** The gateway records the use of a file's last chunk after it has sent the body, and before it closes the connection. */
    private void downloadUntilClosed(Offered file) throws Exception {
        try (Socket client = gateway.connect(file.path(), "localhost")) {
            TestGateway.readHead(client);
            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), file.bytes()))
                    .as("first wrong byte")
                    .isEqualTo(-1);
        }
    }

    private Path cached(Offered file) {
        return gateway.cacheFolder().resolve(file.id().toString());
    }

    private long receivedBytes() throws Exception {
        return agents.agent("ben").traffic().downBytes();
    }

    @Test
    void fetchesASmallFileAloneAndNoFileAgainForANewVersion() throws Exception {
        Path source = Files.createDirectory(folder.resolve("photos"));
        Map<String, byte[]> files = Map.of("film", randomBytes(++seed, 3 * MIB), "photo", randomBytes(++seed, 20_000));
        for (String name : files.keySet()) Files.write(source.resolve(name), files.get(name));
        agents.push(source, "photos");
        startGateway(64 * MIB, PATIENT);
        long before = receivedBytes();
        assertThat(gateway.get("/artifacts/anna/photos/v1/photo").body()).isEqualTo(files.get("photo"));
        assertThat(receivedBytes() - before).isLessThan(CHUNK / 4);
        assertThat(gateway.get("/artifacts/anna/photos/v1/film").body()).hasSize(3 * MIB);

        Files.write(source.resolve("added"), randomBytes(++seed, 123_456));
        agents.push(source, "photos");
        before = receivedBytes();

        for (String name : files.keySet())
            assertThat(Arrays.mismatch(
                            gateway.get("/artifacts/anna/photos/v2/" + name).body(), files.get(name)))
                    .isEqualTo(-1);
        assertThat(receivedBytes() - before).isLessThan(10_000);
    }

    @Test
    void fetchesOnlyTheChunksOfARange() throws Exception {
        Offered file = offer("anna", 4 * MIB);
        startGateway(64 * MIB, PATIENT);

        assertThat(header(gateway.head(file.path()), "Content-Length")).isEqualTo("4194304");
        assertThat(gateway.cachedBytes()).isZero();
        byte[] range = gateway.get(file.path(), "Range", "bytes=" + (9 * CHUNK - 5) + "-" + (9 * CHUNK + 4))
                .body();

        assertThat(range).isEqualTo(Arrays.copyOfRange(file.bytes(), 9 * CHUNK - 5, 9 * CHUNK + 5));
        assertThat(cached(file).toFile().list()).containsExactlyInAnyOrder("manifest", "8", "9");
    }

    @Test
    void fetchesOneSmallFileOfATreeThatIsLargerThanTheCache() throws Exception {
        agents.push(
                new TestTree()
                        .file("a.bin", randomBytes(++seed, 3 * MIB))
                        .file("config", "small")
                        .file("z.bin", randomBytes(++seed, 3 * MIB))
                        .writeFolder(folder.resolve("tree")),
                "large");
        startGateway(MIB, PATIENT);
        long before = receivedBytes();

        assertThat(gateway.text("/artifacts/anna/large/latest/config").body()).isEqualTo("small");

        assertThat(receivedBytes() - before).isLessThan(2 * CHUNK);
        assertThat(gateway.get("/artifacts/anna/large/latest/?format=tar").body().length)
                .isGreaterThan(6 * MIB);
        assertThat(gateway.cachedBytes()).isLessThanOrEqualTo(MIB);
    }

    @Test
    void downloadsOnceForManyClients() throws Exception {
        Offered file = offer("anna", 3 * MIB);
        startGateway(64 * MIB, PATIENT);
        long before = receivedBytes();

        List<CompletableFuture<HttpResponse<byte[]>>> responses = Stream.generate(() -> gateway.http.sendAsync(
                        gateway.request(file.path()).build(), HttpResponse.BodyHandlers.ofByteArray()))
                .limit(10)
                .toList();

        for (CompletableFuture<HttpResponse<byte[]>> response : responses)
            assertThat(response.get().body()).isEqualTo(file.bytes());
        assertThat(receivedBytes() - before).isBetween(3L * MIB, 3L * MIB + CHUNK);
    }

    @Test
    void streamsAFileThatIsLargerThanTheCacheAgainAndAgain() throws Exception {
        Offered file = offer("anna", 5 * MIB);
        startGateway(2 * MIB, PATIENT);

        download(file);
        download(file);

        await().until(() -> gateway.cachedBytes() <= 2 * MIB);
    }

    @Test
    void evictsTheLeastRecentlyUsedAlsoAfterARestart() throws Exception {
        Offered first = offer("anna", 300_000);
        Offered second = offer("anna", 300_000);
        Offered third = offer("anna", 600_000);
        startGateway(950_000, PATIENT);
        downloadUntilClosed(first);
        downloadUntilClosed(second);
        downloadUntilClosed(first);
        gateway.close();
        agents.stop("ben");
        startGateway(950_000, PATIENT);

        download(third);

        assertThat(cached(second)).doesNotExist();
        agents.agent("anna").withdraw(List.of(second.name()));
        long before = receivedBytes();
        download(first);
        assertThat(receivedBytes() - before).isLessThan(10_000);
    }

    @Test
    void shrinksToASmallerSizeAndDeletesStrayFiles() throws Exception {
        Offered file = offer("anna", 2 * MIB);
        startGateway(64 * MIB, PATIENT);
        download(file);
        gateway.close();
        Path stray = Files.writeString(gateway.cacheFolder().resolve("stray"), "stray");
        Path outOfRange = Files.writeString(cached(file).resolve("8"), "stray");

        startGateway(MIB, PATIENT);

        assertThat(gateway.cachedBytes()).isBetween(2L * CHUNK, (long) MIB);
        assertThat(List.of(stray, outOfRange)).noneMatch(Files::exists);
    }

    @Test
    void fetchesAgainWhatIsDamagedInTheCache() throws Exception {
        Offered file = offer("anna", MIB);
        startGateway(64 * MIB, PATIENT);
        download(file);
        gateway.close();
        Files.write(cached(file).resolve("1"), new byte[CHUNK]);
        Files.write(cached(file).resolve("2"), new byte[10]);
        startGateway(64 * MIB, PATIENT);
        download(file);

        Folders.deleteRecursively(gateway.cacheFolder());

        download(file);
    }

    @Test
    void keepsASlowReaderRightWhileOthersTurnTheCacheOver() throws Exception {
        Offered slow = offer("anna", LARGE);
        Offered other = offer("anna", 6 * MIB);
        startGateway(4 * MIB, PATIENT);

        try (Socket client = gateway.connect(slow.path(), "localhost")) {
            TestGateway.readHead(client);
            download(other);

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), slow.bytes()))
                    .isEqualTo(-1);
        }
    }

    @Test
    void releasesTheChunksOfAClientThatGoesAway() throws Exception {
        Offered abandoned = offer("anna", LARGE);
        Offered other = offer("anna", 4 * MIB);
        startGateway(4 * MIB, PATIENT);
        long before = receivedBytes();

        try (Socket client = gateway.connect(abandoned.path(), "localhost")) {
            TestGateway.readHead(client);
        }

        assertThat(receivedBytes() - before).isLessThan(LARGE / 2);
        TestAgent.until("its chunks are evicted", () -> {
            download(other);
            return Files.notExists(cached(abandoned));
        });
    }

    @Test
    void servesWhatTheAgentHoldsWithoutACopy() throws Exception {
        Offered own = offer("ben", MIB);
        byte[] weights = randomBytes(++seed, 2 * MIB);
        ArtifactVersion version = agents.push(
                        new TestTree().file("weights", weights).writeFolder(folder.resolve("tree")), "held")
                .version();
        agents.agent("ben").fetch(TreeAgents.request(version, folder.resolve("copy")), NOBODY);
        startGateway(64 * MIB, PATIENT);

        download(own);
        assertThat(gateway.get("/artifacts/anna/held/v1/weights").body()).isEqualTo(weights);
        assertThat(gateway.cachedBytes()).isZero();

        Files.write(folder.resolve("copy/weights"), new byte[2 * MIB]);
        assertThat(gateway.get("/artifacts/anna/held/v1/weights").body()).isEqualTo(weights);
    }

    @Test
    void seedsATreeAfterARestartWithoutItsPublisher() throws Exception {
        Path source = new TestTree()
                .file("a", randomBytes(++seed, MIB))
                .file("b", "text")
                .writeFolder(folder.resolve("tree"));
        ArtifactVersion version = agents.push(source, "seeded").version();
        startGateway(64 * MIB, PATIENT);
        assertThat(gateway.get("/artifacts/anna/seeded/v1/?format=tar").statusCode())
                .isEqualTo(200);
        gateway.close();
        agents.stop("ben");
        agents.stop("anna");
        startGateway(64 * MIB, PATIENT);

        agents.agent("carl").fetch(TreeAgents.request(version, folder.resolve("copy")), NOBODY);

        assertThat(TestTree.describe(folder.resolve("copy"))).isEqualTo(TestTree.describe(source));
    }

    @Test
    void givesWayToAGetOfTheSameContent() throws Exception {
        Offered file = offer("anna", LARGE);
        startGateway(4 * MIB, PATIENT);

        try (Socket client = gateway.connect(file.path(), "localhost")) {
            TestGateway.readHead(client);
            agents.agent("ben").fetch(FetchRequest.whole(file.id(), folder, "copy"), NOBODY);

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), file.bytes()))
                    .isEqualTo(-1);
        }
        assertThat(Files.mismatch(folder.resolve("copy"), folder.resolve(file.name())))
                .isEqualTo(-1);
    }

    @Test
    void answers503WithoutASourceAndRecovers() throws Exception {
        Offered file = offer("anna", MIB);
        agents.stop("anna");
        startGateway(64 * MIB, TestGateway.bounds(BRIEF, Duration.ofSeconds(30)));

        HttpResponse<String> response = gateway.text(file.path(), "Range", "bytes=5-");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(header(response, "Retry-After")).isNotNull();
        assertThat(header(response, "Content-Range")).isNull();
        TestAgent.until(
                "the reason",
                () -> gateway.text(file.path()).body().startsWith("the data is not available: no source online"));
        agents.agent("anna");
        TestAgent.until("the file", () -> Arrays.equals(gateway.get(file.path()).body(), file.bytes()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"weights", "?format=tar", "?format=zip"})
    void breaksTheConnectionWhenTheSourceIsLost(String path) throws Exception {
        String name = "lost" + ++seed;
        agents.push(
                new TestTree().file("weights", randomBytes(seed, 2 * MIB)).writeFolder(folder.resolve("tree")), name);
        String root = "/artifacts/anna/" + name + "/v1/";
        startGateway(64 * MIB, PATIENT);
        gateway.get(root + "weights", "Range", "bytes=0-600000");
        gateway.close();
        agents.stop("anna");
        startGateway(64 * MIB, TestGateway.bounds(BRIEF, BRIEF));

        HttpResponse<InputStream> response =
                gateway.http.send(gateway.request(root + path).build(), HttpResponse.BodyHandlers.ofInputStream());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThatIOException().isThrownBy(response.body()::readAllBytes);
    }

    @Test
    void servesTheCacheWhileTheTrackerIsAway() throws Exception {
        Offered file = offer("anna", 1_000);
        agents.push(new TestTree().file("a", "kept").writeFolder(folder.resolve("tree")), "offline");
        agents.agent("ben");
        agents.stop("ben"); // the fake tracker sends no event for an offer, so the file list has to be loaded anew
        startGateway(64 * MIB, PATIENT);
        download(file);
        gateway.get("/artifacts/anna/offline/latest/a");
        TestAgent.until(
                "the file list",
                () -> agents.agent("ben").people().table().rows().stream()
                        .anyMatch(row -> row.name().equals(file.name())));
        gateway.close();
        startGateway(64 * MIB, PATIENT);
        agents.tracker.away(true);
        try {
            download(file);
            assertThat(gateway.text("/artifacts/anna/offline/latest/a").body()).isEqualTo("kept");
            assertThat(gateway.get("/files/unknown").statusCode()).isEqualTo(503);
        } finally {
            agents.tracker.away(false);
        }
    }
}
