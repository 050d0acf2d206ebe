package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.PeerView;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.Tokens;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.member.Bans;
import dev.fileswarm.tracker.peer.member.Removal;
import dev.fileswarm.tracker.peer.signing.Credentials;
import java.time.Clock;
import org.springframework.stereotype.Component;

/** Opens and closes sessions: a token, a credential, and a lease. */
@Component
class Sessions {
    private final PeerStore peers;
    private final Tokens tokens;
    private final Credentials credentials;
    private final Presence presence;
    private final Bans bans;
    private final Removal removal;
    private final Clock clock;

    Sessions(
            PeerStore peers,
            Tokens tokens,
            Credentials credentials,
            Presence presence,
            Bans bans,
            Removal removal,
            Clock clock) {
        this.peers = peers;
        this.tokens = tokens;
        this.credentials = credentials;
        this.presence = presence;
        this.bans = bans;
        this.removal = removal;
        this.clock = clock;
    }

    SessionView open(PeerDocument peer, CallerHost host, int tcpPort, int udpPort, String agentVersion) {
        PeerName name = peer.peerName();
        boolean keyless = peer.key() == null;
        Tokens.Token token = tokens.issue(name, keyless);
        try {
            bans.refuse(name, peer.key());
            presence.begin(peer, host, tcpPort, udpPort, agentVersion);
        } catch (RuntimeException refused) {
            // Banned or removed meanwhile: a token left over would speak for whoever gets the name next.
            tokens.end(name, token.text());
            throw refused;
        }
        Credentials.Issued credential = keyless ? null : credentials.issue(name, peer.key());
        if (credential != null) peers.setCredentialUntil(name, credential.expiresAt());
        PeerDocument now = peers.find(name).orElseThrow(() -> Presence.unknown(name));
        return new SessionView(
                name.value(),
                token.text(),
                token.expiresAt(),
                credential == null ? null : credential.text(),
                credential == null ? null : credential.expiresAt(),
                PeerView.of(now.info(clock.instant()), true),
                peer.info(clock.instant()).addresses());
    }

    void close(PeerName name, String token) {
        tokens.end(name, token);
        presence.tell(new PeerEvent.SignedOut(name, Tokens.sessionOf(token)));
        presence.end(name);
        peers.find(name).filter(peer -> peer.isEphemeral() && !peer.hasGrace()).ifPresent(removal::vanish);
    }
}
