package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody holds a place at the tracker by sending slowly, and nobody fills it with headers. */
@Tag("slow")
@Tag("tracker")
@Order(1) // among the longest classes, so it starts first
class SlowRequestsTest {
    private static final int MAX_TRICKLES = 3_000;
    private static final int TRICKLE_MILLIS = 20;
    private static final long TRICKLE_NANOS = TRICKLE_MILLIS * 1_000_000L;
    private static final int PATIENCE_MILLIS = 60_000;

    private static TestTracker tracker;

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of(
                "server.tomcat.connection-timeout",
                "1s",
                "fileswarm.limits.head-time",
                "2s",
                "fileswarm.limits.body-time",
                "1s"));
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    private interface Conversation {
        void with(Socket socket) throws IOException;
    }

    /** The short time-outs begin with the conversation's first byte, however late that comes. */
    private static void connected(Conversation conversation) throws IOException {
        int silenceMillis = tracker.http().getConnectionTimeout();
        tracker.http().setConnectionTimeout(PATIENCE_MILLIS);
        connected(tracker, socket -> {
            try {
                // Connections are accepted in order, so after this answer the socket has the long time-out.
                RawHttp.send(tracker.url(), RawHttp.request("GET", "/api/v1/tracker", List.of(), null));
            } finally {
                tracker.http().setConnectionTimeout(silenceMillis);
            }
            conversation.with(socket);
        });
    }

    private static void connected(TestTracker to, Conversation conversation) throws IOException {
        try (Socket socket = new Socket(to.url().getHost(), to.url().getPort())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            conversation.with(socket);
        }
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
    }

    private static void isTooSlow(InputStream in) throws IOException {
        RawHttp.Answer answer = RawHttp.read(in);
        assertThat(answer.status()).isEqualTo(408);
        assertThat(answer.type()).isEqualTo("application/problem+json");
        assertThat(answer.body()).contains("\"too-slow\"");
        assertThat(answer.headers()).containsEntry("connection", "close");
    }

    @Test
    void a_body_that_stops_coming_is_too_slow() throws IOException {
        connected(socket -> {
            send(
                    socket,
                    "POST /api/v1/peers HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                            + "Content-Length: 100\r\n\r\n{\"name\":");
            isTooSlow(socket.getInputStream());
        });
    }

    @Test
    void a_body_that_trickles_in_is_too_slow_although_it_never_stops() throws IOException {
        connected(socket -> {
            send(
                    socket,
                    "POST /api/v1/peers HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                            + "Content-Length: 10000\r\n\r\n{\"name\":\"");
            OutputStream out = socket.getOutputStream();
            InputStream in = socket.getInputStream();
            for (int i = 0; i < MAX_TRICKLES && in.available() == 0; i++) {
                out.write('x');
                out.flush();
                LockSupport.parkNanos(TRICKLE_NANOS);
            }
            isTooSlow(in);
        });
    }

    @Test
    void a_body_that_was_too_slow_is_not_waited_for() throws IOException {
        connected(socket -> {
            send(
                    socket,
                    "POST /api/v1/peers HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                            + "Content-Length: 10000\r\n\r\n{\"name\":\"");
            assertThat(trickledUntilTheEnd(socket)).contains("408").contains("\"too-slow\"");
        });
    }

    @Test
    void the_body_of_a_request_that_was_refused_is_not_waited_for_without_end() throws IOException {
        connected(socket -> {
            send(socket, "POST /api/v1/offers HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\n{");
            assertThat(trickledUntilTheEnd(socket)).contains("401");
        });
    }

    @Test
    void headers_that_trickle_in_end_the_connection() throws IOException {
        connected(socket -> {
            send(socket, "GET /api/v1/tracker HTTP/1.1\r\nHost: localhost\r\nX-Long: ");
            assertThat(trickledUntilTheEnd(socket)).doesNotContain("200");
        });
    }

    @Test
    void headers_that_trickle_in_behind_a_first_request_end_the_connection() throws IOException {
        connected(socket -> {
            send(socket, "GET /api/v1/tracker HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(RawHttp.read(socket.getInputStream()).status()).isEqualTo(200);
            send(socket, "GET /api/v1/tracker HTTP/1.1\r\nHost: localhost\r\nX-Long: ");
            assertThat(trickledUntilTheEnd(socket)).doesNotContain("200");
        });
    }

    @Test
    void a_request_that_comes_in_pieces_is_answered() throws IOException {
        // With the default limits: a busy machine can stretch a pause beyond those of this class.
        connected(TestTracker.shared(), socket -> {
            for (String piece : List.of(
                    "POST /api/v1/peers HTTP/1.1\r\n",
                    "Host: localhost\r\nContent-Type: application/json\r\nConnection: close\r\n",
                    "Content-Length: 18\r\n",
                    "\r\n{\"name\":",
                    "\"patient\"}")) {
                send(socket, piece);
                LockSupport.parkNanos(10 * TRICKLE_NANOS);
            }
            assertThat(RawHttp.read(socket.getInputStream()).status()).isEqualTo(201);
        });
    }

    /** Sends a byte now and then for as long as the tracker lets that happen, and returns what it answered. */
    private static String trickledUntilTheEnd(Socket socket) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        socket.setSoTimeout(TRICKLE_MILLIS);
        try {
            for (int i = 0; i < MAX_TRICKLES; i++) {
                try {
                    socket.getInputStream().transferTo(answer);
                    return answer.toString(StandardCharsets.UTF_8);
                } catch (SocketTimeoutException e) {
                    send(socket, "x");
                }
            }
        } catch (SocketException reset) { // a read or a write may be the first to notice
            return answer.toString(StandardCharsets.UTF_8);
        }
        throw new AssertionError("still connected after " + MAX_TRICKLES + " bytes");
    }

    @Test
    void headers_that_stop_coming_end_the_connection() throws IOException {
        connected(tracker, socket -> {
            send(socket, "GET /api/v1/tracker HTTP/1.1\r\nHost: localhost\r\nX-");
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .doesNotContain("200");
        });
    }

    @Test
    void a_connection_that_says_nothing_ends() throws IOException {
        connected(tracker, socket -> assertThat(socket.getInputStream().read()).isEqualTo(-1));
    }

    @Test
    void headers_that_are_too_long_are_refused() throws IOException {
        for (String header : List.of(
                "X-Long: " + "x".repeat(20_000),
                "Authorization: Bearer " + "a".repeat(20_000),
                "Cookie: " + "a=b;".repeat(10_000))) {
            isRefused(List.of(header));
        }
    }

    @Test
    void headers_that_are_too_many_are_refused() throws IOException {
        isRefused(IntStream.range(0, 1_000).mapToObj(i -> "X-" + i + ": 1").toList());
    }

    private static void isRefused(List<String> headers) throws IOException {
        RawHttp.Answer answer =
                RawHttp.send(TestTracker.shared().url(), RawHttp.request("GET", "/api/v1/tracker", headers, null));
        assertThat(answer.type()).isEqualTo("application/problem+json");
        assertThat(answer.status()).as(answer.body()).isEqualTo(431);
        assertThat(answer.body()).contains("\"headers-too-large\"", "16 KiB or 100 lines");
    }

    @Test
    void others_are_served_while_many_are_slow() throws IOException {
        List<Socket> slow = new ArrayList<>();
        // With the default limits, the slow ones stay and the others are not cut off.
        try (TestTracker patient = TestTracker.borrow()) {
            for (int i = 0; i < 300; i++) {
                Socket socket =
                        new Socket(patient.url().getHost(), patient.url().getPort());
                slow.add(socket);
                send(
                        socket,
                        "POST /api/v1/peers HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                                + "Content-Length: 100\r\n\r\n{");
            }
            patient.api().get("/api/v1/tracker").is(200);
            TestPeer.registered(patient.api(), "in-between");
        } finally {
            for (Socket socket : slow) socket.close();
        }
    }
}
