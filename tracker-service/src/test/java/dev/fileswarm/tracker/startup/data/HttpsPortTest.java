package dev.fileswarm.tracker.startup.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.RawHttp;
import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a tracker with HTTPS says to those who speak something else, and how long it waits for what never becomes a request. */
class HttpsPortTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration HEAD_TIME = Duration.ofMillis(500);
    private static final int TRICKLE_MILLIS = 20;
    private static final int MAX_TRICKLES = 1_000;

    /** Of a record of application data, whose 16 KiB are still to come. */
    private static final byte[] RECORD_HEAD = {0x17, 3, 3, 0x40, 0};

    /** Of a record with a greeting, and of the greeting, likewise. */
    private static final byte[] HELLO_HEAD = {0x16, 3, 1, 0x3f, 0, 1, 0, 0x3e, (byte) 0xfc, 3, 3};

    @TempDir
    static Path folder;

    private static Path certificate;
    private static TestTracker tracker;

    @BeforeAll
    static void start() {
        ServerCertificate own = ServerCertificate.own(DataFolder.open(folder.resolve("tracker")));
        certificate = own.certificate();
        tracker = TestTracker.start(Map.of(
                "server.ssl.enabled",
                true,
                "server.ssl.certificate",
                certificate.toUri(),
                "server.ssl.certificate-private-key",
                own.privateKey().toUri(),
                "management.server.ssl.enabled",
                false,
                "server.tomcat.connection-timeout",
                NEVER));
    }

    /** No time runs out until a test has reached the point where it trickles. */
    @BeforeEach
    void bePatient() {
        tracker.limitHeadTime(NEVER);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @Test
    void who_speaks_plain_http_is_told_to_say_https() throws IOException {
        RawHttp.Answer answer = RawHttp.send(tracker.url(), RawHttp.request("GET", "/api/v1/tracker", List.of(), null));
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.type()).isEqualTo("application/problem+json");
        assertThat(answer.body()).contains("\"malformed-request\"", "https://").endsWith("}\n");
    }

    @Test
    void a_greeting_that_trickles_in_ends_the_connection() throws IOException {
        try (Socket socket = connected()) {
            socket.getOutputStream().write(HELLO_HEAD);
            trickleUntilTheEnd(socket);
        }
    }

    @Test
    void a_request_whose_first_record_trickles_in_ends_the_connection() throws Exception {
        try (Socket socket = connected();
                SSLSocket secure =
                        (SSLSocket) trusting().getSocketFactory().createSocket(socket, "localhost", 0, false)) {
            secure.startHandshake();
            socket.getOutputStream().write(RECORD_HEAD);
            trickleUntilTheEnd(socket);
        }
    }

    private static Socket connected() throws IOException {
        return new Socket(tracker.url().getHost(), tracker.url().getPort());
    }

    private static void trickleUntilTheEnd(Socket socket) throws IOException {
        tracker.limitHeadTime(HEAD_TIME);
        socket.setSoTimeout(TRICKLE_MILLIS);
        try {
            for (int i = 0; i < MAX_TRICKLES; i++) {
                try {
                    if (socket.getInputStream().read() < 0) return;
                } catch (SocketTimeoutException e) {
                    socket.getOutputStream().write(1);
                }
            }
        } catch (SocketException reset) { // a read or a write may be the first to notice
            return;
        }
        throw new AssertionError("still connected after " + MAX_TRICKLES + " bytes");
    }

    private static SSLContext trusting() throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "tracker", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
