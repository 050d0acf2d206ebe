package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Who is here: a peer is online while its lease lasts, and tells each change once. */
@Component
public class Presence {
    public static final Duration LEASE = Duration.ofSeconds(30);

    private final PeerStore peers;
    private final TableVersion table;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    Presence(PeerStore peers, TableVersion table, ApplicationEventPublisher events, Clock clock) {
        this.peers = peers;
        this.table = table;
        this.events = events;
        this.clock = clock;
    }

    /**
     * Of a peer that was heard of from this host. Whoever was offline before is told to have come, and whoever is at another
     * address than before to be there.
     *
     * @param before as it was when its request came
     */
    PeerDocument renewed(PeerDocument before, CallerHost host, Optional<PeerDocument> renewal) {
        PeerName name = before.peerName();
        PeerDocument peer = renewal.orElseThrow(() -> unknown(name));
        boolean hasMoved = before.key() != null && !host.text().equals(before.hostOf(host));
        if (!peer.online()) tellOnline(name);
        else if (hasMoved) tell(new PeerEvent.AddressesChanged(name));
        else if (resumesUnreportedLapse(before, peer)) tell(new PeerEvent.CameOnline(name));
        return peer;
    }

    /** Queries go by the lease, so a client may have seen the peer offline although no sweep has reported that. */
    private boolean resumesUnreportedLapse(PeerDocument before, PeerDocument after) {
        Instant now = clock.instant();
        return before.online() && !before.hasLease(now) && after.hasLease(now);
    }

    public void begin(PeerDocument peer, CallerHost host, int tcpPort, int udpPort, String agentVersion) {
        Instant now = clock.instant();
        PeerName name = peer.peerName();
        if (!peers.signIn(peer, host, tcpPort, udpPort, agentVersion, now, now.plus(LEASE))) throw unknown(name);
        tellOnline(name);
    }

    public void end(PeerName name) {
        peers.endLease(name, clock.instant());
        tellOffline(name);
    }

    void tellOnline(PeerName name) {
        if (peers.tellsOnline(name, clock.instant())) tell(new PeerEvent.CameOnline(name));
    }

    public void tellOffline(PeerName name) {
        if (peers.tellsOffline(name, clock.instant())) tell(new PeerEvent.WentOffline(name));
    }

    public void tell(PeerEvent event) {
        events.publishEvent(event);
        table.change();
    }

    public static ProblemException unknown(PeerName name) {
        return ProblemException.unknownPeer(name.toString(), "No peer is named '" + name + "'.");
    }
}
