package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.fleet.hook.ActivatedVersion;
import dev.fileswarm.agent.fleet.serving.state.Failure;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.process.Processes;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.protocol.name.Reference;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
class ProbeTest {
    @TempDir
    Path folder;

    @Test
    void a_url_passes_only_with_2xx() throws Exception {
        String url;
        try (MockWebServer server = new MockWebServer()) {
            server.start();
            url = server.url("/health?key=private").toString();
            server.enqueue(new MockResponse.Builder()
                    .code(302)
                    .addHeader("Location", "/login")
                    .build());
            server.enqueue(new MockResponse.Builder().code(204).build());
            server.enqueue(new MockResponse.Builder()
                    .code(503)
                    .body("no access with fswk1_abc")
                    .build());

            assertThat(run(url, 30)).isEqualTo("got HTTP 302");
            assertThat(run(url, 30)).isNull();
            assertThat(run(url, 30)).isEqualTo("got HTTP 503: no access with ***");
        }
        assertThat(run(url, 30)).startsWith("got no answer from").doesNotContain("private");
    }

    @Test
    void chunks_and_interim_responses_are_read_and_a_page_is_left_out() throws Exception {
        try (MockWebServer server = new MockWebServer()) {
            server.start();
            String url = "http://localhost:" + server.getPort() + "?q=é";
            server.enqueue(new MockResponse.Builder()
                    .addInformationalResponse(
                            new MockResponse.Builder().code(103).build())
                    .code(503)
                    .chunkedBody("loading the model", 11)
                    .build());
            server.enqueue(new MockResponse.Builder()
                    .code(500)
                    .chunkedBody("x".repeat(9000), 1000)
                    .build());
            server.enqueue(new MockResponse.Builder().status("RTSP/1.0 200 OK").build());

            assertThat(run(url, 30)).isEqualTo("got HTTP 503: loading the model");
            assertThat(server.takeRequest().getRequestLine()).isEqualTo("GET /?q=%C3%A9 HTTP/1.1");
            assertThat(run(url, 30)).isEqualTo("got HTTP 500");
            assertThat(run(url, 30)).endsWith("(the response is not HTTP)");
        }
    }

    @Test
    void https_needs_a_trusted_certificate_for_the_host() throws Exception {
        HeldCertificate held = new HeldCertificate.Builder()
                .addSubjectAlternativeName("localhost")
                .build();
        HandshakeCertificates tls = new HandshakeCertificates.Builder()
                .heldCertificate(held)
                .addTrustedCertificate(held.certificate())
                .build();
        try (MockWebServer server = new MockWebServer()) {
            server.useHttps(tls.sslSocketFactory());
            server.start();
            server.enqueue(new MockResponse.Builder().build());

            assertThat(run("https://localhost:" + server.getPort(), 30)).contains("certification path");
            assertThatThrownBy(() -> statusOf("https://127.0.0.1:" + server.getPort(), tls))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThat(statusOf("https://localhost:" + server.getPort(), tls)).isEqualTo(200);
        }
    }

    private static int statusOf(String url, HandshakeCertificates trusted) throws Exception {
        return new CheckRequest(URI.create(url), trusted::sslSocketFactory)
                .send(Duration.ofSeconds(30))
                .status();
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void a_command_gets_the_version_and_reports_the_end_of_a_flood() throws Exception {
        assertThat(run("test $FILESWARM_VERSION_PATH = $PWD/versions/v2", 30)).isNull();
        assertThat(run("seq 200000; echo fswk1_abc >&2; exit 4", 30))
                .startsWith("exited with status 4: ...")
                .endsWith("199999\n200000\n***")
                .hasSizeLessThan(1000);
    }

    @Test
    @Tag("slow")
    void a_check_that_hangs_or_trickles_is_ended() throws Exception {
        assertThat(run("trap '' TERM; sleep 600 & echo $! >pid; wait", 2)).startsWith("timed out after 2 s");
        assertThat(ProcessHandle.of(Long.parseLong(
                                Files.readString(folder.resolve("pid")).strip()))
                        .filter(Processes.current()::isRunning))
                .isEmpty();

        try (MockWebServer server = new MockWebServer()) {
            server.start();
            server.enqueue(new MockResponse.Builder()
                    .body("x".repeat(1000))
                    .throttleBody(1, 100, TimeUnit.MILLISECONDS)
                    .build());
            assertThat(run(server.url("/").toString(), 1)).startsWith("timed out after 1 s");
        }
    }

    private String run(String check, long timeoutSeconds) throws Exception {
        Path real = folder.toRealPath(); // as in the shell's $PWD
        ActivatedVersion version = new ActivatedVersion(
                Reference.parse("anna/app"), real.resolve("current"), real.resolve("versions/v2"), 2, null);
        return new Probe(new HealthCheck(check, timeoutSeconds))
                .run(version)
                .map(Failure::text)
                .orElse(null);
    }
}
