package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options and settings of the gateway, and the link command. */
@Timeout(60)
class GatewayCommandsTest {
    private static final Path ZBAR = Path.of("/usr/bin/zbarimg");

    @TempDir
    Path folder;

    private FakeTracker tracker;
    private CommandLineRunner anna;

    @BeforeEach
    void register() throws IOException {
        tracker = FakeTracker.start();
        anna = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
        assertThat(anna.run("register", "anna").status()).isZero();
    }

    @AfterEach
    void stop() {
        tracker.close();
    }

    private void configure(String lines) throws IOException {
        Files.writeString(anna.home().resolve("config.toml"), lines + "\n", StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port=70000          | invalid port "70000" for --port
            --port=http           | invalid port "http" for --port
            --bind=               | invalid address "" for --bind
            --cache-size=lots     | invalid size "lots" for --cache-size
            --cache-size=10       | use at least 1MiB
            --tls-cert=cert.pem   | HTTPS needs both a certificate and its key
            --url=files.example   | invalid URL "files.example" for --url
            --mirror=Qwen/*       | invalid pattern "Qwen/*" for --mirror
            --mirror=hf://a/b@v1  | without a revision
            --hub=http://hub.test | --hub needs --mirror
            """)
    void refusesBadOptions(String option, String message) {
        CommandLineRunner.Ran ran = anna.run("gateway", option);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains(message);
    }

    @Test
    void refusesToMirrorItself() throws IOException {
        configure("gateway-mirror = [\"hf://org/*\"]");

        CommandLineRunner.Ran ran =
                anna.with("HF_ENDPOINT", "http://localhost:7380").run("gateway");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("is this gateway itself", "--hub");
    }

    @Test
    void namesTheLineOfABadSetting() throws IOException {
        configure("gateway-port = 0\ngateway-open = \"no\"");

        assertThat(anna.run("peer").err()).contains("\"gateway-open\" in ", ", line ", "expected true or false");
        assertThat(anna.run("doctor").out()).contains("gateway-open");
    }

    @Test
    void saysThatThePortIsTaken() {
        CommandLineRunner.Ran ran = anna.run("gateway", "--port", Integer.toString(tracker.port()));

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("the gateway cannot listen on 127.0.0.1 port " + tracker.port());
    }

    @Test
    void startsTheGatewayInARunningAgentAndKeepsItsOptions() throws Exception {
        Thread agent = Thread.ofVirtual().start(() -> anna.run("peer"));
        try (HttpClient http = HttpClient.newHttpClient()) {
            await().until(() -> Files.exists(anna.home().resolve("agent.json")));
            assertThat(anna.run("gateway", "--port", Integer.toString(tracker.port()))
                            .err())
                    .contains("cannot listen");
            assertThat(anna.run("gateway", "--port", "0", "--limit-up", "1MB/s").err())
                    .contains("fileswarm limit");

            CommandLineRunner.Ran started = anna.run("gateway", "--port", "0", "--trust", "anna");

            assertThat(started.status()).as(started.err()).isZero();
            assertThat(started.err()).contains("gateway-port");
            assertThat(anna.run("gateway", "--port", "0", "--trust", "anna").out())
                    .isEqualTo(started.out());
            assertThat(anna.run("gateway", "--port", "0", "--trust", "ben").err())
                    .contains("other options", "gateway-trust");
            URI model = URI.create(started.out().strip().replaceFirst(".* ", "") + "api/models/org/model");
            assertThat(http.send(HttpRequest.newBuilder(model).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("trusts (anna)");
        } finally {
            anna.run("stop");
            agent.join();
        }
    }

    @Test
    void startsNoAgentForALinkWithoutAGateway() {
        assertThat(anna.run("link", "anna/model").err()).contains("links need the gateway");
        assertThat(anna.home().resolve("agent.json")).doesNotExist();
    }

    @Test
    void printsALinkAndItsQrCodeFromAGatewayInTheSettings() throws Exception {
        configure("gateway-port = 0\ngateway-url = \"https://files.example/swarm/\"");
        Thread agent = Thread.ofVirtual().start(() -> anna.run("peer"));
        List<String> screen;
        try {
            await().until(() -> Files.exists(anna.home().resolve("agent.json")));
            anna.run(
                    "offer",
                    Files.writeString(folder.resolve("my talk.mp4"), "talk").toString());

            assertThat(anna.run("link", "my talk.mp4").out())
                    .matches("https://files.example/swarm/links/[^/]+/files/[0-9a-f]{64}-4/my%20talk.mp4\n");
            anna.run("push", folder.resolve("my talk.mp4").toString(), "talk");
            assertThat(anna.run("link", "anna/talk/my talk.mp4").out())
                    .endsWith("/artifacts/anna/talk/v1/my%20talk.mp4\n");
            assertThat(anna.run("link", "my talk.mp4", "--expires", "400d").status())
                    .isEqualTo(2);
            assertThat(anna.onTerminal(40).run("link", "my talk.mp4").out().lines())
                    .hasSize(1);
            screen = anna.onTerminal(80)
                    .run("link", "my talk.mp4")
                    .out()
                    .replaceAll("\u001b\\[[0-9;]*m", "")
                    .lines()
                    .toList();
        } finally {
            anna.run("stop");
            agent.join();
        }

        assertThat(scan(screen.subList(1, screen.size()))).isEqualTo(screen.getFirst());
    }

    /** Paints block characters white on black, as a terminal does, and has a barcode reader decode the picture. */
    private String scan(List<String> lines) throws IOException {
        assumeTrue(Files.isExecutable(ZBAR), "needs zbarimg (Debian: zbar-tools)");
        int scale = 4;
        int width = lines.getFirst().length() * scale;
        int height = lines.size() * 2 * scale;
        ByteArrayOutputStream picture = new ByteArrayOutputStream();
        picture.writeBytes("P5 %d %d 255\n".formatted(width, height).getBytes(StandardCharsets.US_ASCII));
        for (int y = 0; y < height; y++) {
            String lit = y / scale % 2 == 0 ? "█▀" : "█▄";
            for (int x = 0; x < width; x++)
                picture.write(lit.indexOf(lines.get(y / scale / 2).charAt(x / scale)) < 0 ? 0 : 255);
        }
        Path file = Files.write(folder.resolve("code.pgm"), picture.toByteArray());
        Process reader = new ProcessBuilder(ZBAR.toString(), "-q", "--raw", "--nodbus", file.toString()).start();
        return new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
