package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.gateway.http.TestGateway;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.NewGuestLink;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that was started for links stops listening once no link needs it. */
@Tag("slow")
@Tag("gateway")
class GatewayForLinksTest {
    /** More than the sockets' buffers hold. */
    private static final int LARGE_BYTES = 12 << 20;

    private static final GatewayService.Options OPTIONS =
            TestGateway.onLoopback(64 << 20, TestGateway.PATIENT).toOptions();

    @TempDir
    Path folder;

    private TreeAgents agents;
    private HandSetClock clock;
    private Gateways gateway;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
        clock = agents.stopClock();
        gateway = agents.agent("anna").gateway();
        gateway.becomeLongLived();
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void it_stops_after_the_last_link_and_can_start_again() throws Exception {
        int port = gateway.ensureRunningForLinks(OPTIONS).port();
        assertThat(runsAfter(Duration.ofSeconds(1))).isTrue();
        uploadLink(Duration.ofHours(1));
        NewGuestLink longer = uploadLink(Duration.ofHours(3));

        assertThat(runsAfter(Duration.ofHours(2))).isTrue();
        gateway.revoke(longer.url());
        clock.advance(Gateways.LINGER);

        await().until(() -> !gateway.isRunning());
        gateway.stopIfIdle(); // waits until the gateway is closed
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(ConnectException.class);
        gateway.ensureRunningForLinks(OPTIONS);
        uploadLink(Duration.ofHours(1));
        assertThat(runsAfter(Duration.ofHours(1))).isFalse();
    }

    @Test
    void a_download_that_began_in_time_finishes() throws Exception {
        Path export = Files.createDirectory(folder.resolve("export"));
        Files.write(export.resolve("large"), new byte[LARGE_BYTES]);
        agents.push(export, "export");
        gateway.ensureRunningForLinks(OPTIONS);
        String url = gateway.link(new GuestLinkRequest("anna/export/large", null, null, 600, false, null))
                .url();

        try (InputStream download =
                URI.create(url).toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            assertThat(runsAfter(Duration.ofHours(1))).isTrue();
            assertThat(download.readAllBytes()).hasSize(LARGE_BYTES);
        }

        await().until(() -> !runsAfter(Gateways.LINGER));
    }

    @Test
    void a_gateway_that_the_user_has_asked_for_stays() throws Exception {
        gateway.ensureRunningForLinks(OPTIONS);
        gateway.ensureRunning(OPTIONS);
        gateway.ensureRunningForLinks(OPTIONS);

        assertThat(runsAfter(Duration.ofDays(1))).isTrue();
    }

    private boolean runsAfter(Duration time) {
        clock.advance(time);
        gateway.stopIfIdle();
        return gateway.isRunning();
    }

    private NewGuestLink uploadLink(Duration lifetime) throws Exception {
        Path incoming = Files.createDirectories(folder.resolve("incoming"));
        return gateway.link(new GuestLinkRequest(
                null,
                null,
                null,
                lifetime.toSeconds(),
                false,
                new GuestLinkRequest.Upload(incoming.toString(), 1 << 20, 10, false)));
    }
}
