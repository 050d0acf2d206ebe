package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import java.time.Instant;
import java.util.List;

/**
 * What the rest of the tracker may know of a peer.
 *
 * @param key the raw Ed25519 key in base64url; null for a name without one, which is never a source
 * @param addresses none while it is offline
 * @param agentVersion null if the peer reported none
 * @param groups the groups that the operator has put it in, sorted and in lower case
 * @param ephemeral whether it joined by an ephemeral invitation
 * @param site from its settings, or else from its invitation; null for none
 * @param inGrace whether it is ephemeral, and its grace period for a restart has not run out
 * @param keyChanges oldest first
 */
public record PeerInfo(
        PeerName name,
        String key,
        boolean online,
        Instant registeredAt,
        Instant lastSeenAt,
        List<PeerAddress> addresses,
        String agentVersion,
        List<String> groups,
        boolean ephemeral,
        String site,
        boolean inGrace,
        List<KeyChange> keyChanges) {
    /** Whether it is ephemeral, and offline beyond its grace. Lists leave such a member out, and no rollout waits for it. */
    public boolean vanished() {
        return ephemeral && !online && !inGrace;
    }

    /** As it looks to somebody who must not know whether it was here after that. */
    PeerInfo asOfflineSince(Instant since) {
        Instant lastSeen = lastSeenAt.isAfter(since) ? since : lastSeenAt;
        return new PeerInfo(
                name,
                key,
                false,
                registeredAt,
                lastSeen,
                List.of(),
                agentVersion,
                groups,
                ephemeral,
                site,
                false,
                keyChanges);
    }

    /** As it was when it came, where it may have gone since. */
    public PeerInfo asOnline() {
        return new PeerInfo(
                name,
                key,
                true,
                registeredAt,
                lastSeenAt,
                addresses,
                agentVersion,
                groups,
                ephemeral,
                site,
                inGrace,
                keyChanges);
    }

    public boolean hasKey() {
        return key != null;
    }

    /** Whether {@code signature}, in base64url, is this peer's signature over the message. */
    public boolean hasSigned(byte[] message, String signature) {
        return hasKey() && PeerKey.parse(key).verifies(message, signature);
    }

    /** Whether others can fetch from it now. */
    public boolean serves() {
        return online && hasKey() && listens();
    }

    /** Whether it says that it listens anywhere; a peer that does not cannot be fetched from. */
    public boolean listens() {
        return addresses.stream().anyMatch(address -> address.tcpPort() > 0);
    }
}
