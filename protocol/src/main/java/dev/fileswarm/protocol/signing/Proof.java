package dev.fileswarm.protocol.signing;

import dev.fileswarm.protocol.name.PeerName;
import java.nio.charset.StandardCharsets;

/**
 * What a peer signs to show that a name's key is its own. Everything that the request can change is in it, so that an
 * answer overheard for one purpose is of no use for another.
 */
public record Proof(Purpose purpose, String trackerId, PeerName name, String nonce, int tcpPort, int udpPort) {
    public byte[] payload() {
        return String.join(
                        "\n",
                        "fileswarm/1 " + purpose,
                        trackerId,
                        name.lowerCase(),
                        nonce,
                        Integer.toString(tcpPort),
                        Integer.toString(udpPort))
                .getBytes(StandardCharsets.UTF_8);
    }
}
