package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a gateway answers for files and artifacts that another agent holds. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("gateway")
class GatewayRoutesTest {
    private static final byte[] VIDEO = randomBytes(1, 700_000);
    private static final byte[] WEIGHTS = randomBytes(2, 1_500_000);
    private static final String ODD_NAME = "50% <b>;a+b\\c:ü?#.txt";
    private static final String MODEL = "/artifacts/anna/model/v1/";

    private TreeAgents agents;
    private TestGateway gateway;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        folder = shared;
        agents = new TreeAgents(shared);
        offer("anna", Files.write(shared.resolve("talk.mp4"), VIDEO));
        Path model = new TestTree()
                .file(ODD_NAME, "odd")
                .file("config.json", "{}")
                .folder("do[c]s *")
                .file("do[c]s */a", "first")
                .folder("do[c]s */deep")
                .file("do[c]s */deep/b", "second")
                .link("do[c]s */up", "..")
                .file("empty", "")
                .link("newest", "weights.bin")
                .file("weights.bin", WEIGHTS)
                .writeFolder(shared.resolve("model"));
        agents.push(model, "model");
        gateway = new TestGateway(agents.agent("ben"));
    }

    @AfterAll
    void stop() {
        gateway.close();
        agents.close();
    }

    private void offer(String peer, Path file) throws Exception {
        agents.agent(peer).offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
    }

    @Test
    void servesAnOfferedFileByNameIdAndPrefix() throws Exception {
        ContentId id = TestTree.idOf(VIDEO);
        for (String word : List.of("talk.mp4", id.toString(), id.shortForm(), id + "/other.mp4")) {
            HttpResponse<byte[]> response = gateway.get("/files/" + word);

            assertThat(response.body()).as(word).isEqualTo(VIDEO);
            assertThat(header(response, "Content-Type")).isEqualTo("video/mp4");
            assertThat(header(response, "ETag")).isEqualTo("\"" + id.root() + "\"");
        }
        assertThat(links("/files/")).contains("talk.mp4");
    }

    @Test
    void servesAFileThatIsCutIntoUnevenChunks() throws Exception {
        byte[] bytes = randomBytes(3, 100_003);
        Path file = Files.write(folder.resolve("uneven.bin"), bytes);
        agents.agent("anna").offer(new OfferRequest(List.of(file.toString()), 7, null, false, false), NOBODY);

        assertThat(gateway.get("/files/uneven.bin", "Range", "bytes=14000-60000")
                        .body())
                .isEqualTo(Arrays.copyOfRange(bytes, 14_000, 60_001));
        assertThat(gateway.get("/files/uneven.bin").body()).isEqualTo(bytes);
    }

    @Test
    void namesTheIdsOfAnAmbiguousName() throws Exception {
        offer(
                "anna",
                Files.writeString(Files.createDirectory(folder.resolve("one")).resolve("notes"), "one"));
        offer(
                "ben",
                Files.writeString(Files.createDirectory(folder.resolve("two")).resolve("notes"), "two"));
        String id = TestTree.idOf("two".getBytes(StandardCharsets.UTF_8)).toString();

        HttpResponse<String> response = gateway.text("/files/notes");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body()).contains("matches 2 different files", "/files/" + id);
        assertThat(links("/files/")).contains(id).doesNotContain("notes");
    }

    @Test
    void doesNotTakeAWholeIdForAName(@TempDir Path own) throws Exception {
        String withdrawn = TestTree.idOf(new byte[] {1, 2, 3}).toString();
        offer("anna", Files.writeString(own.resolve(withdrawn), "other bytes"));

        assertThat(gateway.get("/files/" + withdrawn).statusCode()).isEqualTo(404);
    }

    @Test
    void framesATarAlsoForAClientThatAsksToClose() throws Exception {
        try (Socket socket = gateway.connect(MODEL + "?format=tar", "localhost")) {
            assertThat(TestGateway.readHead(socket)).contains("Transfer-Encoding: chunked");
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .endsWith("\r\n0\r\n\r\n");
        }
    }

    @Test
    void doesNotServeAContentThatNobodyOffers() throws Exception {
        assertThat(gateway.get(MODEL + "weights.bin").body()).isEqualTo(WEIGHTS);
        String body = agents.agent("ben")
                .trees()
                .resolve(Reference.parse("anna/model"))
                .version()
                .body()
                .toString();

        assertThat(gateway.get("/files/" + body).statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "bytes=0-0, 0, 1",
        "bytes=262000-524400, 262000, 524401",
        "bytes=1499990-, 1499990, 1500000",
        "bytes=-10, 1499990, 1500000",
        "bytes=-9999999, 0, 1500000",
        "bytes=5-99999999999999999999999, 5, 1500000"
    })
    void servesARange(String range, int start, int end) throws Exception {
        HttpResponse<byte[]> response = gateway.get(MODEL + "weights.bin", "Range", range);

        assertThat(response.statusCode()).isEqualTo(206);
        assertThat(header(response, "Content-Range")).isEqualTo("bytes " + start + "-" + (end - 1) + "/1500000");
        assertThat(response.body()).isEqualTo(Arrays.copyOfRange(WEIGHTS, start, end));
    }

    @ParameterizedTest
    @CsvSource({
        "bytes=2-, 416",
        "bytes=-0, 416",
        "bytes=1-0, 200",
        "'bytes=0-0,1-1', 200",
        "lines=0-1, 200",
        "bytes=-, 200"
    })
    void refusesOrIgnoresOtherRanges(String range, int status) throws Exception {
        HttpResponse<String> response = gateway.text(MODEL + "config.json", "Range", range);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(header(response, "Content-Range")).isEqualTo(status == 416 ? "bytes */2" : null);
    }

    @Test
    void evaluatesConditions() throws Exception {
        String path = MODEL + "config.json";
        HttpResponse<Void> head = gateway.head(path);
        String etag = header(head, "ETag");
        String date = header(head, "Last-Modified");
        String longAgo = "Sat, 01 Jan 2000 00:00:00 GMT";

        assertThat(header(head, "Content-Length")).isEqualTo("2");
        assertThat(header(head, "Content-Type")).isEqualTo("application/json");
        assertThat(gateway.get(path, "If-None-Match", "\"x\", W/" + etag).statusCode())
                .isEqualTo(304);
        assertThat(gateway.get(path, "If-None-Match", "\"x\"", "If-Modified-Since", date)
                        .statusCode())
                .isEqualTo(200);
        assertThat(gateway.get(path, "If-Modified-Since", date).statusCode()).isEqualTo(304);
        assertThat(gateway.get(path, "If-Modified-Since", "Fri, 01 Jan 2100 00:00:00 GMT")
                        .statusCode())
                .isEqualTo(200);
        assertThat(gateway.get(path, "If-Match", etag).statusCode()).isEqualTo(200);
        assertThat(gateway.get(path, "If-Match", "\"x\"").statusCode()).isEqualTo(412);
        assertThat(gateway.get(path, "If-Unmodified-Since", longAgo).statusCode())
                .isEqualTo(412);
        assertThat(gateway.get(path, "Range", "bytes=1-", "If-Range", etag).statusCode())
                .isEqualTo(206);
        assertThat(gateway.get(path, "Range", "bytes=1-", "If-Range", date).statusCode())
                .isEqualTo(206);
        assertThat(gateway.get(path, "Range", "bytes=1-", "If-Range", "\"x\"").statusCode())
                .isEqualTo(200);
    }

    @Test
    void listsEveryLevelWithRelativeLinks() throws Exception {
        assertThat(links("/")).containsExactly("artifacts/", "files/");
        assertThat(links("/artifacts/")).containsExactly("anna/");
        assertThat(links("/artifacts/anna/")).contains("model/");
        assertThat(links("/artifacts/anna/model/")).containsExactly("latest/", "v1/");
        assertThat(links(MODEL))
                .containsExactly(
                        "do%5Bc%5Ds%20%2A/",
                        Exchange.encode(ODD_NAME), "config.json", "empty", "newest", "weights.bin");
        assertThat(links(MODEL + "do%5Bc%5Ds%20%2A/")).containsExactly("deep/", "a");
        assertThat(header(gateway.get("/artifacts/anna/model/v1"), "Location")).isEqualTo("v1/");
    }

    @Test
    void keepsNamesAsText() throws Exception {
        assertThat(gateway.text(MODEL).body()).contains("50% &lt;b&gt;").doesNotContain("<b>");
        assertThat(gateway.text(MODEL + Exchange.encode(ODD_NAME)).body()).isEqualTo("odd");
    }

    @Test
    void servesEmptyFilesAndFollowsLinksInsideTheTree() throws Exception {
        assertThat(gateway.get(MODEL + "empty").statusCode()).isEqualTo(200);
        assertThat(gateway.get(MODEL + "newest").body()).isEqualTo(WEIGHTS);
        assertThat(gateway.text(MODEL + "do%5Bc%5Ds%20%2A/up/config.json").body())
                .isEqualTo("{}");
    }

    @Test
    void followsNoLinkOutOfTheTree() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "secret");
        Path source = new TestTree()
                .link("absolute", secret.toString())
                .file("file", "inside")
                .link("relative", "../secret")
                .writeFolder(folder.resolve("leaky"));
        agents.push(PushRequest.of(source, PushTarget.parse("leaky"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.KEEP_OUTSIDE, false))
                .build());

        try (TestGateway publisher = new TestGateway(agents.agent("anna"))) {
            assertThat(publisher.text("/artifacts/anna/leaky/v1/file").body()).isEqualTo("inside");
            assertThat(publisher.get("/artifacts/anna/leaky/v1/absolute").statusCode())
                    .isEqualTo(404);
            assertThat(publisher.get("/artifacts/anna/leaky/v1/relative").statusCode())
                    .isEqualTo(404);
            assertThat(publisher.get("/artifacts/anna/leaky/v1/?format=tar").statusCode())
                    .isEqualTo(409);
        }
    }

    @Test
    void servesAFolderAsTar() throws Exception {
        Map<String, byte[]> whole = untar(MODEL + "?format=tar");
        Map<String, byte[]> part = untar(MODEL + "do%5Bc%5Ds%20%2A?format=tar");

        assertThat(whole).hasSize(11);
        assertThat(whole.get("model/weights.bin")).isEqualTo(WEIGHTS);
        assertThat(part)
                .containsOnlyKeys(
                        "model/",
                        "model/do[c]s */",
                        "model/do[c]s */a",
                        "model/do[c]s */deep/",
                        "model/do[c]s */deep/b",
                        "model/do[c]s */up");
        assertThat(part.get("model/do[c]s */deep/b"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("second");
        HttpResponse<Void> head = gateway.head(MODEL + "?format=tar");
        assertThat(header(head, "Content-Length")).isNull();
        assertThat(gateway.get(MODEL + "?format=tar", "If-None-Match", header(head, "ETag"))
                        .statusCode())
                .isEqualTo(304);
    }

    @Test
    void followsATagThatMoves() throws Exception {
        Path source = new TestTree().file("state", "old").writeFolder(folder.resolve("moving"));
        agents.push(source, "moving");
        assertThat(gateway.text("/artifacts/anna/moving/latest/state").body()).isEqualTo("old");

        Files.writeString(source.resolve("state"), "newer");
        agents.push(source, "moving");

        TestAgent.until(
                "the new version",
                () -> gateway.text("/artifacts/anna/moving/latest/state").body().equals("newer"));
        assertThat(gateway.text("/artifacts/anna/moving/v1/state").body()).isEqualTo("old");
    }

    @ParameterizedTest
    @CsvSource({
        "/files/nothing, 404",
        "/files/talk.mp4/, 404",
        "/files/..%2Fkey, 404",
        "/files/%zz, 400",
        "/files/../files/talk.mp4, 400",
        "/files//talk.mp4, 400",
        "/artifacts/nobody/, 404",
        "/artifacts/anna/nothing/latest/, 404",
        "/artifacts/anna/model/v9/, 404",
        "/artifacts/anna/model/v0/, 400",
        "/artifacts/anna/model%3Av1/v1/, 400",
        "/artifacts/anna/model/v1/nothing, 404",
        "/artifacts/anna/model/v1/config.json/, 404",
        "/artifacts/anna/model/v1/..%2F..%2Fsecret, 404",
        "/artifacts/anna/model/v1/%2e%2e/, 400",
        "/artifacts/anna/model/v1/?format=rar, 400",
        "/nothing, 404"
    })
    void refusesBadPaths(String path, int status) throws Exception {
        try (Socket socket = gateway.connect(path, "localhost")) {
            assertThat(TestGateway.readHead(socket)).startsWith("HTTP/1.1 " + status);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/, /artifacts/OWNER/NAME/latest/",
        "/files/talk.mp4, /artifacts/OWNER/NAME/latest/",
        "/artifacts/anna/, /artifacts/anna/NAME/latest/",
        "/artifacts/anna/model/, /artifacts/anna/model/latest/",
        "/artifacts/anna/my%20model, /artifacts/anna/my%20model/latest/",
        "/artifacts/anna/model/v1/config.json, /artifacts/anna/model/v1/"
    })
    void refusesTarOfAnythingButAFolderOfAVersion(String path, String suggested) throws Exception {
        HttpResponse<String> response = gateway.text(path + "?format=tar");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("use " + suggested + "?format=tar");
    }

    @Test
    void reportsTheSizeOfItsCache() throws Exception {
        int served = gateway.get("/files/talk.mp4").body().length;

        assertThat(agents.agent("ben").monitor().gatewayCacheBytes()).isGreaterThanOrEqualTo(served);
        assertThat(agents.agent("anna").monitor().gatewayCacheBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "POST", "DELETE"})
    void isReadOnly(String method) throws Exception {
        HttpRequest request = gateway.request("/files/talk.mp4")
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();

        assertThat(gateway.http
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(405);
    }

    private List<String> links(String path) throws Exception {
        return Pattern.compile("href=\"([^\"]*)\"")
                .matcher(gateway.text(path).body())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private Map<String, byte[]> untar(String path) throws Exception {
        Map<String, byte[]> entries = new TreeMap<>();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new ByteArrayInputStream(gateway.get(path).body()))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                entries.put(entry.getName(), tar.readAllBytes());
            }
        }
        return entries;
    }
}
