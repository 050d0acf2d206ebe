package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.Main;
import dev.fileswarm.agent.gateway.http.TestGateway;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends too much to each route of the local API, the page and the gateway that reads a body, at an agent with a small heap. */
@Tag("slow")
@Tag("commands")
@Timeout(120)
class OversizedRequestsTest {
    private static final Pattern PAGE_ROUTE = Pattern.compile("api\\.(?:call|action|stream)\\(\\s*\"([^\"]+)\"");

    private static FakeTracker tracker;
    private static Process agent;
    private static LocalApiAddress address;
    private static HttpClient client;
    private static int gatewayPort;
    private static String uploadPath;

    @BeforeAll
    static void start(@TempDir Path home, @TempDir Path inbox) throws Exception {
        tracker = FakeTracker.start();
        client = HttpClient.newHttpClient();
        agent = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "--home=" + home,
                        "--tracker=" + tracker.url(),
                        "peer",
                        "anna")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(agent.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.contains("is online")))
                .isTrue();
        address = LocalApiAddress.read(HomeFile.AGENT_ADDRESS.in(home)).orElseThrow();

        GatewayService gateway = new LocalApiClient(address).agent().gateway();
        gatewayPort = gateway.ensureRunning(new GatewayService.Options(
                        "127.0.0.1",
                        0,
                        64 << 20,
                        false,
                        List.of(),
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        false,
                        MirrorOptions.NONE))
                .port();
        GuestLinkRequest.Upload upload =
                new GuestLinkRequest.Upload(inbox.toString(), 1L << 30, 100, /* offer= */ false);
        uploadPath = URI.create(gateway.link(new GuestLinkRequest(null, null, null, 600, /* follow= */ false, upload))
                        .url())
                .getPath();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        agent.destroyForcibly().waitFor();
        client.close();
        tracker.close();
    }

    @Test
    void every_route_refuses_a_body_that_is_too_deep() throws Exception {
        List<String> routes = new ArrayList<>(List.of("page/sessions"));
        routes.addAll(Stream.of(AgentService.class, FilesService.class)
                .flatMap(OversizedRequestsTest::routesOf)
                .toList());
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/dev/fileswarm/agent/app/page"))) {
            for (Path source : sources.toList())
                PAGE_ROUTE
                        .matcher(Files.readString(source))
                        .results()
                        .forEach(found -> routes.add("page/" + found.group(1)));
        }

        assertThat(routes).hasSizeGreaterThan(100);
        for (String route : routes) assertRefused(route, "[".repeat(100));
    }

    @Test
    void a_body_with_too_many_values_or_bytes_is_refused() throws Exception {
        for (String route : List.of("AgentService.withdraw", "page/sessions")) {
            assertRefused(route, "[" + "{},".repeat(3_000_000) + "{}]");
            assertRefused(route, "\"" + "a".repeat(15_000_000) + "\"");
            assertRefused(route, "[" + ("\"" + "a".repeat(1_000) + "\",").repeat(70_000) + "\"\"]");
        }
    }

    @Test
    void a_command_is_told_the_limit() throws Exception {
        AgentService service = new LocalApiClient(address).agent();

        assertThatThrownBy(() -> service.withdraw(Collections.nCopies(300_000, "a")))
                .hasMessageContaining("250,000 values");
        assertThat(service.shares()).isEmpty();
    }

    @Test
    void the_gateway_refuses_a_query_that_is_too_large_or_deep() throws Exception {
        String paths = "POST /api/models/anna/model/paths-info/main";
        String json = "application/json";

        assertThat(askGateway(paths, json, "{\"paths\":[" + "{},".repeat(5_000_000)))
                .startsWith("HTTP/1.1 413")
                .contains("256 KiB");
        assertThat(askGateway(paths, json, "{\"paths\":" + "[".repeat(200_000))).startsWith("HTTP/1.1 400");
        assertThat(askGateway("PROPFIND /", "text/xml", "<a>".repeat(5_000_000)))
                .startsWith("HTTP/1.1 413")
                .contains("16 KiB");
        assertThat(askGateway("GET /?q=" + "a+".repeat(1_000), json, ""))
                .startsWith("HTTP/1.1 400")
                .contains("255 characters");
        assertThat(askGateway("GET /" + "a/".repeat(10_000), json, "")).startsWith("HTTP/1.1 414");
        assertThat(askGateway("GET /", "a".repeat(20_000), "")).startsWith("HTTP/1.1 431");
    }

    @Test
    void an_upload_link_refuses_too_many_parts_and_names() throws Exception {
        String type = "multipart/form-data; boundary=x";
        String part = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\".%s\"\r\n\r\n\r\n";

        assertThat(askGateway("POST " + uploadPath, type, part.formatted("a").repeat(200_000)))
                .startsWith("HTTP/1.1 400")
                .contains("10000 files");
        assertThat(askGateway(
                        "POST " + uploadPath,
                        type,
                        part.formatted("a".repeat(8_000)).repeat(9_000) + "--x--\r\n"))
                .startsWith("HTTP/1.1 413")
                .contains("2000000 characters");
        assertThat(askGateway("PUT " + uploadPath + "a/".repeat(3_000) + "b", "text/plain", ""))
                .startsWith("HTTP/1.1 400")
                .contains("32 names");
    }

    /** Returns the answer's status line and headers, which come before the gateway has read all of a refused body. */
    private static String askGateway(String request, String type, String body) throws IOException {
        String head = request + " HTTP/1.1\r\nHost: 127.0.0.1\r\nDepth: 0\r\nContent-Type: " + type
                + "\r\nContent-Length: " + body.length() + "\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), gatewayPort)) {
            socket.setSoTimeout(10_000);
            Thread.startVirtualThread(() -> {
                try {
                    socket.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
                } catch (IOException _) {
                    // The gateway hangs up after its refusal.
                }
            });
            return TestGateway.readHead(socket);
        }
    }

    private static Stream<String> routesOf(Class<?> service) {
        return Stream.of(service.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Call::new)
                .flatMap(call -> call.returnsService()
                        ? routesOf(call.method().getReturnType())
                        : Stream.of(call.route().name())
                                .filter(_ -> !call.valuePositions().isEmpty()));
    }

    private static void assertRefused(String route, String body) throws Exception {
        HttpResponse<String> answer = client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.port() + "/api/" + route))
                        .header("Authorization", "Bearer " + address.token())
                        .timeout(Duration.ofSeconds(10))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(route).isEqualTo(413);
        assertThat(answer.body()).as(route).contains("16 MiB");
    }
}
