package dev.fileswarm.agent.tracker.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.model.PeerAddress;
import java.net.InetAddress;
import java.util.Optional;

/**
 * An address of a peer as the tracker gives it.
 *
 * @param tcpPort 0 where the peer listens on none
 * @param udpPort 0 where the peer speaks no UDP
 * @param closed true if the tracker could not connect to it; otherwise null
 */
public record PeerEndpoint(
        String host,
        int tcpPort,
        int udpPort,
        @JsonInclude(JsonInclude.Include.NON_NULL) Boolean closed) {
    public PeerEndpoint(String host, int tcpPort, int udpPort) {
        this(host, tcpPort, udpPort, null);
    }

    /** The host as an IP address; empty for a host name, which is not resolved. */
    public Optional<InetAddress> ipAddress() {
        try {
            return Optional.ofNullable(host).map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether only the machine itself can connect to this address. */
    public boolean isLoopback() {
        return "localhost".equalsIgnoreCase(host)
                || ipAddress().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** The address, where it can be dialled. */
    public Optional<PeerAddress> dialable() {
        return tcpPort == 0
                ? Optional.empty()
                : Optional.of(new PeerAddress(host, tcpPort, udpPort, Boolean.TRUE.equals(closed)));
    }
}
