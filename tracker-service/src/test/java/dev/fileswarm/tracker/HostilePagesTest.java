package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.ServerAddress;
import dev.fileswarm.tracker.contract.ContractCheck;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a page of some site can do to an open tracker on the machine of whoever looks at it: nothing but ask. */
@Tag("slow")
@Tag("pages")
class HostilePagesTest {
    private static final String JSON = "Content-Type: application/json";
    private static final String ORIGIN = "Origin: http://evil.example";
    private static final byte[] MALLORY = "{\"name\":\"mallory\"}".getBytes(StandardCharsets.UTF_8);

    private static TestTracker tracker;

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of("fileswarm.access.allowed-hosts", "localhost,Tracker.example"));
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    private static RawHttp.Answer send(String method, String path, List<String> headers, byte[] body)
            throws IOException {
        return RawHttp.send(tracker.url(), RawHttp.request(method, path, headers, body));
    }

    private static void isForAnotherHost(RawHttp.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(421);
        assertThat(answer.type()).isEqualTo("application/problem+json");
        assertThat(answer.body()).contains("\"wrong-host\"", "--allowed-hosts");
    }

    /** The browser takes the tracker for a part of that site then, and lets the page read and write. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:8420",
                "localhost.evil.example",
                "127.0.0.1.evil.example",
                "xlocalhost",
                "0.0.0.0",
                "10.0.0.1",
                "[::2]:8420"
            })
    void a_page_that_points_its_own_name_at_loopback_gets_no_answer(String name) throws IOException {
        List<String> host = List.of("Host: " + name, JSON);
        for (String path :
                List.of("/api/v1/tracker", "/api/v1/offers", "/openapi", "/swagger-ui/index.html", "/nothing"))
            isForAnotherHost(send("GET", path, host, null));
        isForAnotherHost(send("POST", "/api/v1/peers", host, MALLORY));
        tracker.api().get("/api/v1/peers/mallory").isProblem(404, "unknown-peer");
    }

    @Test
    void nor_does_it_get_health_and_metrics() throws IOException {
        URI management = tracker.managementUrl();
        for (String path : List.of("/actuator", "/actuator/health", "/actuator/prometheus")) {
            byte[] request = RawHttp.request("GET", path, List.of("Host: evil.example"), null);
            isForAnotherHost(RawHttp.send(management, request));
            assertThat(RawHttp.send(management, RawHttp.request("GET", path, List.of(), null))
                            .status())
                    .isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "LocalHost:8420",
                "127.0.0.1:1",
                "127.1.2.3",
                "[::1]",
                "[::1]:8420",
                "tracker.example",
                "TRACKER.example:80",
                ""
            })
    void the_names_of_loopback_and_those_that_were_given_are_answered(String name) throws IOException {
        assertThat(send("GET", "/api/v1/offers", List.of("Host: " + name), null).status())
                .isEqualTo(200);
    }

    /** Health checks of balancers do so, and no browser does. */
    @Test
    void whoever_names_no_host_is_answered() throws IOException {
        byte[] request = "GET /api/v1/tracker HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        assertThat(RawHttp.send(tracker.url(), request).status()).isEqualTo(200);
    }

    /** What a browser sends for any page without asking first: forms, plain text, and bodies that have no type. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Type: text/plain",
                "Content-Type: text/plain; application/json",
                "Content-Type: application/x-www-form-urlencoded",
                "Content-Type: multipart/form-data; boundary=x",
                "X-No-Type: at all"
            })
    void a_page_of_another_site_writes_nothing(String type) throws IOException {
        ContractCheck contract = ContractCheck.emitted();
        for (ContractCheck.Operation operation : contract.operations()) {
            if (!operation.method().equals("POST")) continue;
            String path = operation.path().replaceAll("\\{\\w+}", "ann");
            for (byte[] body : new byte[][] {MALLORY, null})
                assertThat(send("POST", path, List.of(ORIGIN, type), body).status())
                        .as("POST %s", path)
                        .isIn(400, 401, 415);
        }
        assertThat(send("POST", "/api/v1/peers", List.of(ORIGIN, type), MALLORY).status())
                .isEqualTo(415);
        tracker.api().get("/api/v1/peers/mallory").isProblem(404, "unknown-peer");
    }

    @Test
    void a_page_of_another_site_gets_no_leave_to_send_json_nor_to_read() throws IOException {
        for (String path : List.of("/api/v1/peers", "/api/v1/tracker", "/api/v1/offers", "/openapi")) {
            List<String> question = List.of(
                    ORIGIN,
                    "Access-Control-Request-Method: POST",
                    "Access-Control-Request-Headers: content-type",
                    "Access-Control-Request-Private-Network: true");
            givesNoLeave(send("OPTIONS", path, question, null));
            givesNoLeave(send("GET", path, List.of(ORIGIN), null));
        }
    }

    /** Whoever signed in there would else be led to click on what the page has laid its own pictures over. */
    @Test
    void a_page_of_another_site_cannot_show_the_one_that_tries_the_interface_out() throws IOException {
        assertThat(send("GET", "/swagger-ui/index.html", List.of(), null).headers())
                .containsEntry("x-frame-options", "DENY");
    }

    /** The embedded store has no login, and a browser can send it anything that has an HTTP head before it. */
    @Test
    void a_page_of_another_site_cannot_talk_to_the_store() throws IOException {
        int port = new ConnectionString(tracker.property("spring.mongodb.uri"))
                .getHosts().stream()
                        .map(ServerAddress::new)
                        .findFirst()
                        .orElseThrow()
                        .getPort();
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(RawHttp.request("POST", "/", List.of(ORIGIN), new byte[100]));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static void givesNoLeave(RawHttp.Answer answer) {
        assertThat(answer.headers().keySet()).noneMatch(header -> header.startsWith("access-control-allow-"));
    }
}
