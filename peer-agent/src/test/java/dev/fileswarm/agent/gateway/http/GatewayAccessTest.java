package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static dev.fileswarm.agent.gateway.http.TestGateway.PATIENT;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whom a gateway admits: by host name, token and link, with TLS, and how many at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("gateway")
class GatewayAccessTest {
    private static final String FILE = "/files/page.html";
    private static final String TEXT = "<p>hello";

    private TreeAgents agents;
    private HandSetClock clock;
    private Agent anna;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        folder = shared;
        agents = new TreeAgents(shared);
        clock = agents.stopClock();
        anna = agents.agent("anna");
        Path page = Files.writeString(shared.resolve("page.html"), TEXT);
        anna.offer(new OfferRequest(List.of(page.toString()), null, null, false, false), NOBODY);
        Path source = new TestTree().folder("docs").file("docs/a", "first").writeFolder(shared.resolve("model"));
        agents.push(source, "model");
        agents.push(source, "other");
    }

    @AfterAll
    void stop() {
        agents.close();
    }

    private TestGateway onAllAddresses(boolean isOpen) throws Exception {
        return new TestGateway(anna, TestGateway.settings("0.0.0.0", 1 << 20, isOpen, null, PATIENT));
    }

    private String linkPath(GuestLinkRequest request) throws Exception {
        return URI.create(anna.gateway().link(request).url()).getRawPath();
    }

    private static GuestLinkRequest fileLink(long lifetimeSeconds) {
        return new GuestLinkRequest(
                null,
                TestTree.idOf(TEXT.getBytes(StandardCharsets.UTF_8)).toString(),
                null,
                lifetimeSeconds,
                /* follow= */ false,
                null);
    }

    @Test
    void checksTheHostOnLoopback() throws Exception {
        Map<String, Integer> statuses = Map.of(
                "localhost:1",
                200,
                "127.0.0.1",
                200,
                "[::1]:80",
                200,
                "rebound.example",
                403,
                "localhost.example",
                403,
                "127.0.0.1.example",
                403);
        try (TestGateway gateway = new TestGateway(anna)) {
            for (Map.Entry<String, Integer> expected : statuses.entrySet()) {
                try (Socket socket = gateway.connect(FILE, expected.getKey())) {
                    assertThat(TestGateway.readHead(socket))
                            .as(expected.getKey())
                            .startsWith("HTTP/1.1 " + expected.getValue());
                }
            }
            assertThat(anna.gateway().link(fileLink(60)).loopback()).isTrue();
            assertThat(anna.stopUnlessNeeded()).isFalse();
        }
    }

    @Test
    void needsTheTokenBehindAProxy() throws Exception {
        GatewaySettings proxied = new GatewaySettings(
                InetAddress.getLoopbackAddress(),
                0,
                1 << 20,
                false,
                null,
                "https://files.example.org",
                List.of(),
                Map.of(),
                List.of(),
                /* released= */ false,
                MirrorOptions.NONE,
                TestGateway.PATIENT);
        try (TestGateway gateway = new TestGateway(agents.agent("ben"), proxied)) {
            assertThat(gateway.get(FILE).statusCode()).isEqualTo(401);
        }
    }

    @Test
    void needsTheTokenIfAProxyHasForwardedTheRequest() throws Exception {
        try (TestGateway gateway = new TestGateway(anna)) {
            String bearer =
                    "Bearer " + Files.readString(gateway.address.tokenFile()).strip();
            for (String name : List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via")) {
                assertThat(gateway.get(FILE, name, "unknown").statusCode())
                        .as(name)
                        .isEqualTo(401);
                assertThat(gateway.text(FILE, name, "unknown", "Authorization", bearer)
                                .body())
                        .isEqualTo(TEXT);
            }
        }
    }

    @Test
    void breaksOffADownloadWhoseLinkIsRevoked() throws Exception {
        int sizeBytes = 24 << 20; // more than the sockets' buffers hold
        agents.push(
                new TestTree().file("film", TestTree.randomBytes(1, sizeBytes)).writeFolder(folder.resolve("cut")),
                "cut");
        try (TestGateway gateway = new TestGateway(anna)) {
            String url = anna.gateway()
                    .link(GuestLinkRequest.ofArtifact("anna/cut/film", 600))
                    .url();
            try (Socket socket = gateway.connect(URI.create(url).getRawPath(), "localhost")) {
                assertThat(TestGateway.readHead(socket)).startsWith("HTTP/1.1 200");

                anna.gateway().revoke(url);

                assertThat(socket.getInputStream().transferTo(OutputStream.nullOutputStream()))
                        .isLessThan(sizeBytes);
            }
        }
    }

    @Test
    void needsTheTokenOnOtherAddresses() throws Exception {
        try (TestGateway gateway = onAllAddresses(false)) {
            String token = Files.readString(gateway.address.tokenFile()).strip();
            String basic = Base64.getEncoder().encodeToString(("me:" + token).getBytes(StandardCharsets.UTF_8));

            assertThat(header(gateway.get(FILE), "WWW-Authenticate")).startsWith("Basic ");
            assertThat(gateway.text(FILE).body()).contains("fileswarm gateway --print-token", "HF_TOKEN");
            for (String wrong : List.of("Bearer", "Bearer x" + token, "Basic !", "Basic " + token, token)) {
                assertThat(gateway.get(FILE, "Authorization", wrong).statusCode())
                        .as(wrong)
                        .isEqualTo(401);
            }
            assertThat(gateway.get("/").statusCode()).isEqualTo(401);
            assertThat(gateway.text(FILE, "Authorization", "Bearer " + token).body())
                    .isEqualTo(TEXT);
            assertThat(gateway.text(FILE, "Authorization", "basic " + basic).body())
                    .isEqualTo(TEXT);
        }
    }

    @Test
    void admitsEverybodyWhenOpenAndStillForbidsScripts() throws Exception {
        try (TestGateway gateway = onAllAddresses(true)) {
            HttpResponse<String> response = gateway.text(FILE);

            assertThat(response.body()).isEqualTo(TEXT);
            assertThat(header(response, "Content-Security-Policy"))
                    .startsWith("sandbox ")
                    .doesNotContain("allow-scripts");
            assertThat(header(response, "Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        }
    }

    @Test
    void grantsOneVersionThroughALink() throws Exception {
        try (TestGateway gateway = onAllAddresses(false)) {
            String link = linkPath(GuestLinkRequest.ofArtifact("anna/model", 600));
            String grant = link.substring(0, link.indexOf("/artifacts/"));

            assertThat(link).endsWith("/artifacts/anna/model/v1/");
            assertThat(gateway.text(link).body()).contains("href=\"docs/\"");
            assertThat(gateway.text(link + "docs/a").body()).isEqualTo("first");
            for (String forged : List.of(
                    link.replace("/model/", "/other/"),
                    link.replace("/v1/", "/latest/"),
                    link.replace("/links/", "/links/9"),
                    grant + "/artifacts/anna/model/",
                    grant + FILE,
                    grant,
                    "/links")) {
                assertThat(gateway.get(forged).statusCode()).as(forged).isEqualTo(403);
            }
            assertThat(gateway.get(link + "../../other/v1/").statusCode()).isEqualTo(400);
        }
    }

    @Test
    void grantsNothingOutsideThePathOfALink() throws Exception {
        agents.push(
                new TestTree()
                        .folder("a b")
                        .folder("a b/deep")
                        .file("a b/deep/50% #1?", "granted")
                        .link("a b/near", "deep/50% #1?")
                        .file("a b-secret", "hidden")
                        .folder("links")
                        .link("links/up", "../secret")
                        .file("secret", "hidden")
                        .writeFolder(folder.resolve("lab")),
                "lab");
        try (TestGateway gateway = onAllAddresses(false)) {
            String part = linkPath(GuestLinkRequest.ofArtifact("anna/lab/a b", 600));
            String file = linkPath(GuestLinkRequest.ofArtifact("anna/lab:v1/a b/deep/50% #1?", 600));
            String links = linkPath(GuestLinkRequest.ofArtifact("anna/lab/links/", 600));

            assertThat(gateway.text(file).body()).isEqualTo("granted");
            assertThat(gateway.text(part + "near").body()).isEqualTo("granted");
            assertThat(gateway.text(part).body())
                    .contains("<h1>a b</h1>", "href=\"deep/\"")
                    .doesNotContain("secret");
            for (String tar : List.of(part + "?format=tar", part + "deep/?format=tar")) {
                assertThat(gateway.text(tar).body())
                        .contains("a b/deep/50%", "granted")
                        .doesNotContain("secret", "hidden");
            }
            for (String other : List.of(
                    part.replace("a%20b/", ""),
                    part.replace("a%20b/", "a%20b-secret"),
                    file.substring(0, file.lastIndexOf('/') + 1))) {
                assertThat(gateway.get(other).statusCode()).as(other).isEqualTo(403);
            }
            for (String outside : List.of(links + "up", part + "..%2Fsecret", file + "/..%2F..%2Fnear")) {
                assertThat(gateway.get(outside).statusCode()).as(outside).isIn(400, 404);
            }
            assertThat(failureOf(() -> linkPath(GuestLinkRequest.ofArtifact("anna/lab/typo", 600))))
                    .hasMessageContaining("has no file or folder");
        }
    }

    @Test
    void endsALinkAtItsTimeOrWithTheToken() throws Exception {
        String link;
        Path tokenFile;
        try (TestGateway gateway = onAllAddresses(false)) {
            link = linkPath(fileLink(600));
            tokenFile = gateway.address.tokenFile();
            String brief = linkPath(fileLink(1));
            assertThat(gateway.text(brief).body()).isEqualTo(TEXT);
            clock.advance(Duration.ofSeconds(1));
            assertThat(gateway.get(brief).statusCode()).isEqualTo(410);
            assertThat(failureOf(() -> linkPath(fileLink(0)))).hasMessageContaining("between 1 second and 365 days");
        }
        try (TestGateway restarted = onAllAddresses(false)) {
            assertThat(restarted.text(link).body()).isEqualTo(TEXT);
        }
        Files.delete(tokenFile);
        try (TestGateway withNewToken = onAllAddresses(false)) {
            assertThat(withNewToken.get(link).statusCode()).isEqualTo(403);
        }
        assertThat(failureOf(() -> linkPath(fileLink(600))).code()).isEqualTo("gateway-not-running");
    }

    @Test
    void speaksTls() throws Exception {
        HeldCertificate held = new HeldCertificate.Builder()
                .addSubjectAlternativeName("127.0.0.1")
                .build();
        Path certificate = Files.writeString(folder.resolve("cert.pem"), held.certificatePem());
        Path key = Files.writeString(folder.resolve("key.pem"), held.privateKeyPkcs8Pem());
        Path otherKey = Files.writeString(
                folder.resolve("other.pem"),
                new HeldCertificate.Builder().build().privateKeyPkcs8Pem());
        SSLContext trusting = new HandshakeCertificates.Builder()
                .addTrustedCertificate(held.certificate())
                .build()
                .sslContext();

        assertThat(failureOf(() -> withTls(certificate, otherKey))).hasMessageContaining("is not the key of");
        assertThat(failureOf(() -> withTls(certificate, certificate)))
                .hasMessageContaining("is not an unencrypted PKCS #8 key");
        assertThat(failureOf(() -> withTls(key, key))).hasMessageContaining("is not a certificate");
        assertThat(failureOf(() -> withTls(folder.resolve("missing"), key))).hasMessageContaining("no such file");
        Path both =
                Files.writeString(folder.resolve("both.pem"), Files.readString(key) + Files.readString(certificate));
        withTls(both, both).close();
        try (TestGateway gateway = withTls(certificate, key);
                HttpClient client = HttpClient.newBuilder().sslContext(trusting).build()) {
            assertThat(gateway.address.url()).startsWith("https://");
            HttpRequest request = HttpRequest.newBuilder(URI.create(gateway.address.url() + FILE))
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo(TEXT);
        }
    }

    private TestGateway withTls(Path certificate, Path key) throws Exception {
        return new TestGateway(
                anna, TestGateway.settings("127.0.0.1", 1 << 20, false, new TlsFiles(certificate, key), PATIENT));
    }

    /** Neither client asks for anything, so a stall cannot cut a request off. The second one's time begins when it is admitted. */
    @Test
    void makesAClientWaitUntilAnIdleConnectionIsClosed() throws Exception {
        Duration idleTimeout = Duration.ofMillis(300);
        try (TestGateway gateway = withOneConnection(idleTimeout)) {
            long startNanos = System.nanoTime();
            try (Socket idle = connectSilently(gateway);
                    Socket second = connectSilently(gateway)) {
                assertThat(idle.getInputStream().read()).isEqualTo(-1);
                assertThat(second.getInputStream().read()).isEqualTo(-1);
                assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                        .isGreaterThan(idleTimeout.multipliedBy(2).minusMillis(20));
            }
        }
    }

    @Test
    void answersAWaitingClientWhenAnotherHasLeft() throws Exception {
        try (TestGateway gateway = withOneConnection(PATIENT.idleTimeout());
                Socket first = connectSilently(gateway);
                Socket second = gateway.connect(FILE, "localhost")) {
            first.shutdownOutput();

            assertThat(TestGateway.readHead(second)).startsWith("HTTP/1.1 200");
        }
    }

    private TestGateway withOneConnection(Duration idleTimeout) throws Exception {
        return new TestGateway(
                anna, TestGateway.onLoopback(1 << 20, new GatewaySettings.Bounds(1, idleTimeout, PATIENT.sources())));
    }

    private static Socket connectSilently(TestGateway gateway) throws IOException {
        return new Socket(InetAddress.ofLiteral("127.0.0.1"), gateway.address.port());
    }

    @Test
    void keepsItsFolderPrivateAndRefusesAnotherFormat() throws Exception {
        Path tokenFile;
        try (TestGateway gateway = new TestGateway(anna)) {
            tokenFile = gateway.address.tokenFile();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokenFile)))
                    .isEqualTo("rw-------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(gateway.cacheFolder())))
                    .isEqualTo("rwx------");
        }
        Files.writeString(tokenFile.resolveSibling("format"), "2\n");
        assertThat(failureOf(() -> new TestGateway(anna)).code()).isEqualTo("other-version");
        Files.writeString(tokenFile.resolveSibling("format"), "1\n");
        Files.writeString(tokenFile, "\n");
        assertThat(failureOf(() -> new TestGateway(anna)).code()).isEqualTo("bad-gateway-token");
        Files.delete(tokenFile);
    }
}
