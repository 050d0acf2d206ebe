package dev.fileswarm.tracker.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One address cannot hold all of the tracker's connections. All of 127.0.0.0/8 is here, so the callers are real ones. */
@Tag("slow")
@Tag("tracker")
class ConnectionLimitTest {
    private static final int MOST = 20;

    private final List<Socket> open = new ArrayList<>();
    private TestTracker tracker;

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : open) socket.close();
        tracker.close();
    }

    private void start(String trustedProxies) {
        tracker = TestTracker.start(Map.of(
                "fileswarm.limits.connections-per-address", MOST, "fileswarm.access.trusted-proxies", trustedProxies));
    }

    /** Whether somebody at this address gets an answer over one more connection, which stays open. */
    private boolean isAnswered(String address) {
        try {
            Socket socket = new Socket(
                    InetAddress.ofLiteral("127.0.0.1"), tracker.url().getPort(), InetAddress.ofLiteral(address), 0);
            open.add(socket);
            socket.setSoTimeout(30_000);
            byte[] request =
                    "GET /api/v1/tracker HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            socket.getOutputStream().write(request);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            return false;
        }
    }

    private long answered(String address, int tries) {
        return IntStream.range(0, tries).filter(i -> isAnswered(address)).count();
    }

    @Test
    void an_address_has_so_many_connections_and_others_have_theirs() throws IOException {
        start("");
        assertThat(answered("127.0.0.2", MOST + 5)).isEqualTo(MOST);
        assertThat(answered("127.0.0.3", MOST)).isEqualTo(MOST);
        for (Socket socket : open.subList(0, 3)) socket.close();
        await("what was closed is free again").until(() -> isAnswered("127.0.0.2"));
    }

    /** Everybody behind it comes from its address. */
    @Test
    void a_trusted_proxy_has_as_many_as_it_needs() {
        start("127.0.0.2");
        assertThat(answered("127.0.0.2", 2 * MOST)).isEqualTo(2 * MOST);
        assertThat(answered("127.0.0.3", 2 * MOST)).isEqualTo(MOST);
    }

    /** The first connection keeps the only place, so the backlog never drains. A caller that does not fit in it never connects. */
    @Test
    void hundreds_who_come_at_once_wait_without_having_to_come_again() throws IOException {
        tracker = TestTracker.start(Map.of(
                "server.tomcat.max-connections",
                1,
                "server.tomcat.connection-timeout",
                "1h",
                "fileswarm.limits.head-time",
                "1h"));
        InetSocketAddress address =
                new InetSocketAddress(tracker.url().getHost(), tracker.url().getPort());
        for (int i = 0; i < 500; i++) {
            Socket socket = new Socket();
            open.add(socket);
            socket.connect(address, 30_000);
        }
    }
}
