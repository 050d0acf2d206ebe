package dev.fileswarm.tracker.startup;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.RawHttp;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The tracker as a process of its own, closed and over HTTPS, from its first line to its end. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("tracker")
class TrackerProcessTest {
    private static final Pattern JOIN_LINK = Pattern.compile("  join link   (https://[^#]+)#([\\w-]{43})\\.([\\w-]+)");

    /** Serves two tests. The one that ends it runs last. */
    private static RunningTracker onLoopback;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path elsewhere, @TempDir Path data) throws IOException {
        // That of another program, which is none of the tracker's business.
        Files.writeString(elsewhere.resolve("application.properties"), "server.servlet.context-path=/shop\n");
        onLoopback = RunningTracker.startConfined(elsewhere, 256, data, "--allowed-hosts", "tracker.example");
    }

    @AfterAll
    static void stop() {
        onLoopback.close();
    }

    @Test
    void a_join_link_is_all_that_is_needed_to_join_and_everything_is_there_after_a_restart() throws Exception {
        TestPeer ann;
        Matcher first;
        ProcessBuilder process = RunningTracker.process(folder, "--bind", "0.0.0.0");
        // A tracker that waited for its streams to end by themselves would then hang.
        process.environment().put("SPRING_LIFECYCLE_TIMEOUTPERSHUTDOWNPHASE", "10m");
        try (RunningTracker tracker = RunningTracker.start(process)) {
            first = joinLink(tracker.lines());
            assertThat(tracker.lines().getLast()).isEqualTo("fileswarm tracker listening on " + first.group(1));
            assertThat(tracker.lines()).anyMatch(line -> line.contains("curl --insecure --pinnedpubkey 'sha256//"));
            assertThat(tracker.lines()).anyMatch(line -> line.contains(first.group(1) + "/swagger-ui.html"));
            Api api = new Api(loopback(first.group(1)), pinned(first.group(2)));
            ann = TestPeer.unregistered(api, "ann");
            Map<String, Object> request =
                    ann.registration(ann.challenge("register").is(201), 42_000, 42_000);
            request.put("joinSecret", first.group(3));
            String token = api.post("/api/v1/peers", request).is(201).text("token");
            String operator = Files.readString(folder.resolve("operator-token")).strip();
            api.as(operator).put("/api/v1/bans/mallory").is(204);
            try (Stream<String> events = events(first, token)) {
                tracker.stop();
                assertThat(events).containsSequence("event: goodbye", "data: {\"reason\":\"shutting-down\"}");
            }
        }
        for (String secret : List.of("operator-token", "private-key.pem"))
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(secret))))
                    .isEqualTo("rw-------");
        try (InProcessTracker tracker = InProcessTracker.start(folder, "--bind", "0.0.0.0")) {
            Matcher again = joinLink(tracker.lines());
            assertThat(again.group(2)).isEqualTo(first.group(2));
            assertThat(again.group(3)).isEqualTo(first.group(3));
            Api api = new Api(loopback(again.group(1)), pinned(again.group(2)));
            ann.at(api).signIn(42_000, 42_000).is(201);
        }
    }

    @Test
    void a_tracker_for_this_machine_alone_answers_to_no_name_that_a_site_points_at_it() throws Exception {
        assertThat(statusFor("evil.example", onLoopback)).isEqualTo(421);
        assertThat(statusFor("tracker.example", onLoopback)).isEqualTo(200);
        assertThat(statusFor("localhost", onLoopback)).isEqualTo(200);
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void a_tracker_whose_disk_is_full_ends_so_that_somebody_notices() throws Exception {
        TestPeer ann = TestPeer.registered(onLoopback.api(), "ann");
        String content = "ab".repeat(32) + "-7";
        List<Map<String, Object>> many = IntStream.range(0, 1_000)
                .mapToObj(i -> body("content", content, "name", "x".repeat(200) + i))
                .toList();
        ann.api().post("/api/v1/offers", body("offers", many)).isProblem(503, "store-unavailable");
        assertThat(onLoopback.awaitEnd()).isEqualTo(1);
    }

    /** Returns once the stream is open. */
    private static Stream<String> events(Matcher link, String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(loopback(link.group(1)).resolve("/api/v1/events"))
                .header("Authorization", "Bearer " + token)
                .build();
        HttpClient client =
                HttpClient.newBuilder().sslContext(pinned(link.group(2))).build();
        return client.send(request, HttpResponse.BodyHandlers.ofLines()).body();
    }

    private static int statusFor(String host, RunningTracker tracker) throws IOException {
        byte[] request = RawHttp.request("GET", "/api/v1/offers", List.of("Host: " + host), null);
        return RawHttp.send(tracker.url(), request).status();
    }

    private static Matcher joinLink(List<String> lines) {
        return lines.stream()
                .map(JOIN_LINK::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow();
    }

    private static URI loopback(String url) {
        return URI.create("https://127.0.0.1:" + URI.create(url).getPort());
    }

    /** Trusts nothing but the key whose fingerprint the join link carries. */
    private static SSLContext pinned(String fingerprint) throws Exception {
        TrustManager trust = new X509ExtendedTrustManager() {
            private void check(X509Certificate[] chain) {
                try {
                    byte[] seen = MessageDigest.getInstance("SHA-256")
                            .digest(chain[0].getPublicKey().getEncoded());
                    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(seen);
                    if (!text.equals(fingerprint)) throw new IllegalStateException("another key: " + text);
                } catch (NoSuchAlgorithmException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
                check(chain);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
                check(chain);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {
                check(chain);
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {trust}, null);
        return context;
    }
}
