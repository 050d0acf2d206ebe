package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.peer.transport.udp.DatagramSettings;
import dev.fileswarm.agent.peer.transport.udp.DatagramTransport;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens an agent's UDP socket; an agent that gets none moves its blocks over TCP. */
final class UdpLanes {
    private static final Logger log = LoggerFactory.getLogger(UdpLanes.class);

    private UdpLanes() {}

    static Optional<DatagramTransport> open(AgentSettings settings, Traffic traffic) {
        try {
            return Optional.of(DatagramTransport.open(
                    settings.bind().orElse(null),
                    settings.udp().first(),
                    settings.udp().last(),
                    DatagramSettings.standard(),
                    Clock.system(),
                    traffic));
        } catch (IOException e) {
            log.warn("UDP is unavailable, using TCP only: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
