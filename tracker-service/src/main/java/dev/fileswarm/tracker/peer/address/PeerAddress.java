package dev.fileswarm.tracker.peer.address;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * Where a peer may be reached.
 *
 * @param host an IP address as the tracker saw it, or a host name that the tracker verified; see also {@code Connectivity}
 * @param tcpPort 0 when there is none
 * @param udpPort 0 when there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PeerAddress(
        String host,
        int tcpPort,
        int udpPort,

        @Schema(
                description =
                        "True if the tracker could not connect to this address. Only in answers that name a peer to connect to.")
        Boolean closed) {
    public PeerAddress(String host, int tcpPort, int udpPort) {
        this(host, tcpPort, udpPort, null);
    }

    public PeerAddress asClosed() {
        return new PeerAddress(host, tcpPort, udpPort, true);
    }
}
