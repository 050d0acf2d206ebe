package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The keys of artifact owners, pinned on first use. Thread-safe. */
final class OwnerKeys {
    private final KnownPeers knownPeers;
    private final String trackerId;
    private final PeerName self;
    private final PeerKey ownKey;
    private volatile Map<PeerName, String> fingerprints = Map.of();

    OwnerKeys(KnownPeers knownPeers, String trackerId, PeerName self, PeerKey ownKey) {
        this.knownPeers = knownPeers;
        this.trackerId = trackerId;
        this.self = self;
        this.ownKey = ownKey;
    }

    void requireFingerprints(Map<PeerName, String> required) {
        fingerprints = Map.copyOf(required);
    }

    Optional<PeerKey> pinned(PeerName owner) throws IOException {
        if (owner.equals(self)) return Optional.of(ownKey);
        String required = fingerprints.get(owner);
        return knownPeers
                .keyOf(trackerId, owner)
                .filter(key -> required == null || required.equals(Fingerprint.of(key)));
    }

    /**
     * Pins the key if the owner has none pinned yet, or if it has the required fingerprint.
     *
     * @throws AgentException if a different key is pinned or required
     */
    void requirePinned(PeerName owner, PeerKey key) throws AgentException, IOException {
        String required = fingerprints.get(owner);
        if (required != null && !owner.equals(self)) {
            if (!required.equals(Fingerprint.of(key))) throw wrongFingerprint(owner, required);
            knownPeers.accept(trackerId, owner, key);
        }
        PeerKey pinned = owner.equals(self) ? ownKey : knownPeers.pin(trackerId, owner, key);
        if (pinned.equals(key)) return;
        throw new AgentException(
                AgentException.Kind.INTEGRITY,
                "key-changed",
                owner + " has a different key than the one that this machine has pinned",
                KnownPeers.howToAccept(owner));
    }

    private static AgentException wrongFingerprint(PeerName owner, String required) {
        return new AgentException(
                AgentException.Kind.INTEGRITY,
                "key-changed",
                "the key of " + owner + " does not have the fingerprint " + required,
                Advice.of("compare --trust or gateway-trust with what this prints on " + owner + ": ")
                        .commandForOthers("fingerprint"));
    }
}
