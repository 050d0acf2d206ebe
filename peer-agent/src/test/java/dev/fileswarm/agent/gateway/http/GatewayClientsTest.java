package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.name.Reference;
import java.net.InetAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What wget, curl, llama.cpp and the hub's libraries rely on, also when a tag, a holder or the disk changes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(90)
@Tag("slow")
@Tag("gateway")
class GatewayClientsTest {
    private TreeAgents agents;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        folder = shared;
        agents = new TreeAgents(shared);
        push("model", new TestTree().file("a \"b\";ü.txt", "odd").file("config.json", "{}"));
    }

    @AfterAll
    void stop() {
        agents.close();
    }

    private void push(String name, TestTree tree) throws Exception {
        agents.push(tree.writeFolder(Files.createTempDirectory(folder, name).resolve(name)), name);
    }

    private TestGateway behindProxy(String peer, String url) throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        return new TestGateway(
                agents.agent(peer),
                new GatewaySettings(
                        loopback,
                        0,
                        64 << 20,
                        false,
                        null,
                        url,
                        List.of(),
                        Map.of(),
                        List.of(),
                        /* released= */ false,
                        MirrorOptions.NONE,
                        TestGateway.PATIENT));
    }

    private static String token(TestGateway gateway) throws Exception {
        return Files.readString(gateway.address.tokenFile()).strip();
    }

    private static Instant lastModified(TestGateway gateway, String path, String content) throws Exception {
        TestAgent.until(path + " to have " + content, () -> {
            HttpResponse<String> response = gateway.text(path);
            return response.body().contains(content) && header(response, "Last-Modified") != null;
        });
        return DateTimeFormatter.RFC_1123_DATE_TIME.parse(header(gateway.head(path), "Last-Modified"), Instant::from);
    }

    @Test
    void lastModifiedAdvancesWhenATagMovesBack() throws Exception {
        push("app", new TestTree().file("f", "good release"));
        push("app", new TestTree().file("f", "bad release"));
        List<String> paths = List.of(
                "/artifacts/anna/app/latest/f", "/artifacts/ANNA/app/latest/?format=tar", "/anna/app/resolve/main/f");
        try (TestGateway gateway = new TestGateway(agents.agent("anna"))) {
            Map<String, Instant> before = new HashMap<>();
            for (String path : paths) before.put(path, lastModified(gateway, path, "bad release"));

            agents.agent("anna").trees().tag(Reference.parse("app:v1"), Reference.Tag.LATEST, false);

            for (String path : paths)
                assertThat(lastModified(gateway, path, "good release")).as(path).isAfter(before.get(path));
        }
    }

    @Test
    void theLinkToTheNextPageStartsWithTheConfiguredUrl() throws Exception {
        TestTree tree = new TestTree();
        for (int number = 1_000; number <= 2_000; number++) tree.file("f" + number, "");
        push("long", tree);

        try (TestGateway gateway = behindProxy("anna", "https://files.example/swarm")) {
            var page = gateway.get("/api/models/anna/long/tree/main", "Authorization", "Bearer " + token(gateway));

            assertThat(header(page, "Link")).startsWith("<https://files.example/swarm/api/models/anna/long/tree/");
        }
    }

    @Test
    void aNewTokenHasTheFormOfTheHubsAndAnOlderOneMayBeGivenIt() throws Exception {
        String older = "0123456789abcdef".repeat(4);
        try (TestGateway gateway = behindProxy("ben", "https://files.example")) {
            assertThat(token(gateway)).matches("hf_[A-Za-z0-9]{34,253}");
            Files.writeString(gateway.address.tokenFile(), older + "\n");
        }

        try (TestGateway gateway = behindProxy("ben", "https://files.example")) {
            assertThat(gateway.get("/", "Authorization", "Bearer " + older).statusCode())
                    .isEqualTo(200);
            assertThat(gateway.get("/", "Authorization", "Bearer hf_" + older).statusCode())
                    .isEqualTo(200);
            assertThat(gateway.get("/", "Authorization", "Bearer hf_").statusCode())
                    .isEqualTo(401);
            assertThat(header(gateway.head("/"), "X-Error-Message")).contains("needs its token", "--print-token");
        }
    }

    @Test
    void theAgentOfOneCommandStartsNoGatewayForAnother() {
        var options = TestGateway.onLoopback(1 << 20, TestGateway.PATIENT).toOptions();

        assertThat(TreeAgents.failureOf(() -> agents.agent("ben").gateway().ensureRunning(options)))
                .hasMessageContaining("would end with it");
    }

    @Test
    void namesAndReasonsAreInPlainHeaders() throws Exception {
        String version = "/artifacts/anna/model/v1/";
        try (TestGateway gateway = new TestGateway(agents.agent("anna"))) {
            assertThat(header(gateway.head(version + "?format=tar"), "Content-Disposition"))
                    .startsWith("attachment; filename=\"model-v1.tar\";");
            assertThat(header(gateway.head(version + "a%20%22b%22%3B%C3%BC.txt"), "Content-Disposition"))
                    .as("UTF-8, which this client reads as ISO 8859-1")
                    .isEqualTo("inline; filename=\"a %22b%22%3BÃ¼.txt\"; filename*=UTF-8''a%20%22b%22%3B%C3%BC.txt");
            assertThat(header(gateway.head(version + "%C3%BC%0D%0A".repeat(500)), "X-Error-Message"))
                    .startsWith("anna/model:v1 has no file")
                    .matches("[ -~]{1,1024}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"paths": ["none", "config.json"], "expand": true} | 200 | "path":"config.json"
            {"paths": "config.json"}                           | 200 | "path":"config.json"
            {"paths": [1]}                                     | 400 | no list of paths
            {"paths": [                                        | 400 | no list of paths
            {}                                                 | 400 | no list of paths
            ["config.json"]                                    | 400 | no list of paths
            """)
    void pathsMayBePostedAsJson(String body, int status, String answer) throws Exception {
        try (TestGateway gateway = new TestGateway(agents.agent("anna"))) {
            HttpRequest request = gateway.request(
                            "/api/models/anna/model/paths-info/main", "Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();

            HttpResponse<String> response = gateway.http.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(status);
            assertThat(response.body()).contains(answer);
        }
    }

    @Test
    void anAbsentHolderGivesEachClientAStatusThatItRetries() throws Exception {
        push("away", new TestTree().file("w", "weights"));
        agents.stop("anna");
        Duration brief = Duration.ofMillis(100);
        try (TestGateway gateway = new TestGateway(
                agents.agent("ben"), TestGateway.onLoopback(1 << 20, TestGateway.bounds(brief, brief)))) {
            String file = "/anna/away/resolve/main/w";
            var current = gateway.get(file, "User-Agent", "unknown/None; hf_hub/2.8.0; python/3.11.2");
            var older = gateway.get(file, "User-Agent", "unknown/None; hf_hub/0.36.2; python/3.11.2");

            assertThat(current.statusCode()).isEqualTo(429);
            assertThat(header(current, "Retry-After")).isEqualTo("5");
            assertThat(older.statusCode()).isEqualTo(503);
            assertThat(header(gateway.head(file), "X-Error-Message")).contains("the data is not available");
        }
    }

    @Test
    void theCacheShrinksToItsDiskAndLeavesAReserve() throws Exception {
        Path disk = Files.createDirectories(agents.home("carl").resolve("store/gateway"));
        try (SmallDisk _ = SmallDisk.mount(disk, 8 << 10);
                TestGateway gateway = new TestGateway(agents.agent("carl"))) {
            assertThat(gateway.cacheFolder()).hasParent(disk);
            for (int seed = 1; seed <= 2; seed++) {
                byte[] bytes = TestTree.randomBytes(seed, 6 << 20);
                Path file = Files.write(folder.resolve("large" + seed), bytes);
                agents.agent("anna")
                        .offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);

                assertThat(Arrays.mismatch(gateway.get("/files/large" + seed).body(), bytes))
                        .isEqualTo(-1);
            }
            assertThat(gateway.cachedBytes()).isBetween(5L << 20, (8L << 20) * 9 / 10);

            SmallDisk.fill(disk.resolve("logs"));
            TestAgent.until("free space", () -> Files.getFileStore(disk).getUsableSpace() > 512 << 10);
        }
    }
}
