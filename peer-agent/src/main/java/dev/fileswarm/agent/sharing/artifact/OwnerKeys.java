package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.util.Optional;

/** The keys of artifact owners, pinned on first use. Thread-safe. */
final class OwnerKeys {
    private final KnownPeers knownPeers;
    private final String trackerId;
    private final PeerName self;
    private final PeerKey ownKey;

    OwnerKeys(KnownPeers knownPeers, String trackerId, PeerName self, PeerKey ownKey) {
        this.knownPeers = knownPeers;
        this.trackerId = trackerId;
        this.self = self;
        this.ownKey = ownKey;
    }

    Optional<PeerKey> pinned(PeerName owner) throws IOException {
        return owner.equals(self) ? Optional.of(ownKey) : knownPeers.keyOf(trackerId, owner);
    }

    /**
     * Pins the key if the owner has none pinned yet.
     *
     * @throws AgentException if a different key is pinned
     */
    void requirePinned(PeerName owner, PeerKey key) throws AgentException, IOException {
        PeerKey pinned = owner.equals(self) ? ownKey : knownPeers.pin(trackerId, owner, key);
        if (pinned.equals(key)) return;
        throw new AgentException(
                AgentException.Kind.INTEGRITY,
                "key-changed",
                owner + " has a different key than the one that this machine has pinned",
                KnownPeers.howToAccept(owner));
    }
}
