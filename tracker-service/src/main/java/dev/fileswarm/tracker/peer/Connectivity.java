package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.shared.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/** Knows which agents accept connections, and at which addresses one member should try another. */
@NullMarked
@Component
public class Connectivity {
    private final PeerStore peers;

    Connectivity(PeerStore peers) {
        this.peers = peers;
    }

    /** Whether the probe of the agent has failed or is still running. A firewall takes seconds to show, and downloads should not wait. */
    public boolean mayBeClosed(PeerName name) {
        MachineStatus status = peers.recall(name).map(Connectivity::statusOf).orElse(MachineStatus.UNKNOWN);
        return status.localAddresses() != null && !Boolean.TRUE.equals(status.reachable());
    }

    public View seenBy(Caller caller) {
        return caller.peer().map(this::seenBy).orElse(PeerInfo::addresses);
    }

    public View seenBy(PeerName name) {
        PeerDocument viewer = peers.recall(name).orElse(null);
        return peer -> {
            if (viewer == null || !peer.serves() || peer.name().equals(name)) return peer.addresses();
            return peers.recall(peer.name())
                    .map(stored -> addresses(stored, peer.addresses(), viewer))
                    .orElse(peer.addresses());
        };
    }

    /** One member's view of the others. */
    @FunctionalInterface
    public interface View {
        /** The addresses to try, the likeliest first. */
        List<PeerAddress> addressesOf(PeerInfo peer);
    }

    private static List<PeerAddress> addresses(PeerDocument peer, List<PeerAddress> listed, PeerDocument viewer) {
        List<PeerAddress> addresses = new ArrayList<>();
        if (sharePublicAddress(peer, viewer)) {
            addresses.addAll(localAddresses(peer));
            addresses.removeAll(localAddresses(viewer)); // a container bridge has the same address on every machine
            addresses.removeAll(listed);
        }
        boolean isClosed = Boolean.FALSE.equals(statusOf(peer).reachable());
        listed.forEach(address -> addresses.add(isClosed ? address.asClosed() : address));
        return addresses;
    }

    private static boolean sharePublicAddress(PeerDocument one, PeerDocument other) {
        return (one.ipv4Host() != null && one.ipv4Host().equals(other.ipv4Host()))
                || (one.ipv6Host() != null && one.ipv6Host().equals(other.ipv6Host()));
    }

    private static List<PeerAddress> localAddresses(PeerDocument peer) {
        return Objects.requireNonNullElse(statusOf(peer).localAddresses(), List.of());
    }

    private static MachineStatus statusOf(PeerDocument peer) {
        return Objects.requireNonNullElse(peer.status(), MachineStatus.UNKNOWN);
    }
}
