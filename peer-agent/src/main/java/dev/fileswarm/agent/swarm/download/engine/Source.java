package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;

/**
 * A peer that is said to be of use for a content and to be reachable.
 *
 * @param key null where it is not known: the peer's credential and the key it was first seen with decide, as for whoever calls
 * @param addresses the likeliest first; empty where the peer can only be reached through a link that is open already
 * @param isHolder whether it is said to hold something already; others fetch it too, and will soon
 */
public record Source(PeerName name, PeerKey key, List<PeerAddress> addresses, boolean isHolder) {
    public Source {
        addresses = List.copyOf(addresses);
    }

    /** Whether the tracker could not connect to it. */
    boolean isClosed() {
        return addresses.stream().anyMatch(PeerAddress::closed);
    }

    /** One that holds something. */
    public Source(PeerName name, PeerKey key, List<PeerAddress> addresses) {
        this(name, key, addresses, true);
    }
}
