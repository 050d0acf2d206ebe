package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.Network;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.FieldProblem;
import dev.fileswarm.tracker.problem.ProblemException;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/** Changes where a peer may be reached. */
@Component
class Addresses {
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?|[0-9A-Fa-f:.]+");

    private final PeerStore peers;
    private final HostVerifier verifier;
    private final Presence presence;
    private final Clock clock;

    Addresses(PeerStore peers, HostVerifier verifier, Presence presence, Clock clock) {
        this.peers = peers;
        this.verifier = verifier;
        this.presence = presence;
        this.clock = clock;
    }

    PeerInfo update(PeerName name, PeerController.AddressRequest request, CallerHost from) {
        PeerDocument peer = dialable(name);
        int tcpPort = request.tcpPort() == null ? peer.tcpPort() : request.tcpPort();
        int udpPort = request.udpPort() == null ? peer.udpPort() : request.udpPort();
        String host = host(peer, request, tcpPort, from);
        if (!peers.setAddresses(name, tcpPort, udpPort, host)) throw Presence.unknown(name);
        return changed(name);
    }

    /** Replaces the peer's extra addresses by those of the claimed ones at which its key answers. */
    PeerInfo claimExtra(PeerName name, List<String> claimed) {
        PeerDocument peer = dialable(name);
        List<InetAddress> addresses = claimed.stream()
                .flatMap(text -> literal(text).stream())
                .distinct()
                .toList();
        List<InetAddress> verified = peer.tcpPort() == 0 ? List.of() : verifier.verifyAll(peer, addresses);
        if (!peers.setExtraAddresses(
                name, verified.stream().map(InetAddress::getHostAddress).toList())) throw Presence.unknown(name);
        return changed(name);
    }

    /** Empty for a malformed address, which is left out like any other that fails verification. */
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(Network.parse(text).base());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private PeerDocument dialable(PeerName name) {
        PeerDocument peer = peers.find(name).orElseThrow(() -> Presence.unknown(name));
        if (peer.key() == null)
            throw new ProblemException(
                    ErrorCode.NO_KEY, "'" + name + "' was registered without a key and has no addresses.");
        return peer;
    }

    private PeerInfo changed(PeerName name) {
        presence.tell(new PeerEvent.AddressesChanged(name));
        return peers.find(name).orElseThrow(() -> Presence.unknown(name)).info(clock.instant());
    }

    /** The host to list beside the connection's: the one claimed now, once verified, or else the one of before. */
    private String host(PeerDocument peer, PeerController.AddressRequest request, int tcpPort, CallerHost from) {
        if (request.host() == null) return peer.claimedHost();
        if (request.host().isEmpty()) return null;
        if (!HOST.matcher(request.host()).matches()) throw invalid("host", "must be a host name or an IP address");
        if (tcpPort == 0) throw invalid("tcpPort", "is required to verify the host");
        boolean local = InetAddress.ofLiteral(from.text()).isLoopbackAddress();
        verifier.verify(peer, request.host(), tcpPort, local);
        // What the connection shows is listed anyway, and must go when the peer moves to another network.
        boolean isSeen =
                request.host().equals(peer.ipv4Host()) || request.host().equals(peer.ipv6Host());
        return isSeen ? null : request.host();
    }

    private static ProblemException invalid(String field, String message) {
        return new ProblemException(
                ErrorCode.VALIDATION_FAILED, field + " " + message + ".", List.of(new FieldProblem(field, message)));
    }
}
