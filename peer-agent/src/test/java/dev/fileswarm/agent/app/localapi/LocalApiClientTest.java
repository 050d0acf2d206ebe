package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.service.AgentService;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LocalApiClientTest {
    @Test
    @Timeout(30)
    void a_call_with_a_read_timeout_does_not_wait_for_a_silent_agent() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            LocalApiAddress address =
                    new LocalApiAddress(silent.getLocalPort(), "token", 1, LocalApiAddress.REVISION, null);
            AgentService agent = new LocalApiClient(address, Duration.ofMillis(50)).agent();

            assertThatThrownBy(agent::stop).isInstanceOf(SocketTimeoutException.class);
        }
    }
}
