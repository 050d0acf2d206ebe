package dev.fileswarm.tracker.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host names with an underscore, sent over a raw socket because the JDK's client refuses them. */
class UnderscoreHostTest {
    @ParameterizedTest
    @CsvSource({"my_tracker:8420, 200", "my_tracker, 200", "my_tracker:x, 400", "my_tracker!, 400"})
    void an_underscore_is_as_good_as_a_letter(String host, int status) throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                TestTracker.sharedClosed().url().getPort())) {
            String request = "GET /api/v1/tracker HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 " + status);
        }
    }
}
