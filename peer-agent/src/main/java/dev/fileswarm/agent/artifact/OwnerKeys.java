package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedSuccession;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keys of artifact owners: pinned on first use or by a fingerprint, and moved by successions. Thread-safe. */
final class OwnerKeys {
    private final KnownPeers knownPeers;
    private final KeyChains chains;
    private final String trackerId;
    private final PeerName self;
    private final PeerKey ownKey;
    private final Map<PeerName, String> configured;
    private volatile Map<PeerName, String> ofGateway = Map.of();

    OwnerKeys(
            KnownPeers knownPeers,
            KeyChains chains,
            String trackerId,
            PeerName self,
            PeerKey ownKey,
            Map<PeerName, String> fingerprints) {
        this.knownPeers = knownPeers;
        this.chains = chains;
        this.trackerId = trackerId;
        this.self = self;
        this.ownKey = ownKey;
        this.configured = Map.copyOf(fingerprints);
    }

    /** Sets the gateway's fingerprints, which override those of the settings. */
    void requireFingerprints(Map<PeerName, String> required) {
        ofGateway = Map.copyOf(required);
    }

    Optional<PeerKey> pinned(PeerName owner) throws IOException {
        if (owner.equals(self)) return Optional.of(ownKey);
        String required = fingerprintOf(owner);
        return knownPeers
                .keyOf(trackerId, owner)
                .filter(key -> required == null || chains.onRecord(owner, key).descendsFrom(required));
    }

    Optional<KeyChain> pinnedChain(PeerName owner) throws IOException {
        return pinned(owner).map(key -> chains.onRecord(owner, key));
    }

    /**
     * Pins the key if the owner has none pinned yet, if it has the required fingerprint, or if it succeeds a trusted key.
     *
     * @throws AgentException if a different key is pinned or required
     */
    void requirePinned(PeerName owner, PeerKey key) throws AgentException, IOException {
        if (pinFirst(owner, key) && !chains.mayInheritHistory(owner, key)) return;
        follow(owner, chains.fetch(owner));
        if (!isPinned(owner, key)) throw keyChanged(owner);
    }

    /**
     * The chain that ends at the owner's present key. Asks the tracker unless the chain on record suffices.
     *
     * @throws AgentException if the key has predecessors, but cannot be pinned
     */
    KeyChain chainTo(PeerName owner, PeerKey key, Predicate<KeyChain> suffices) throws AgentException, IOException {
        Optional<KeyChain> known = chains.find(owner, key).filter(suffices);
        if (known.isPresent()) return known.get();
        List<SignedSuccession> offered = chains.fetch(owner);
        // Only a key that has signed something is pinned, so that a damaged answer pins nothing.
        boolean hasSigned = offered.stream().anyMatch(link -> link.newKey().equals(key));
        if (hasSigned) pinFirst(owner, key);
        follow(owner, offered);
        if (hasSigned && !isPinned(owner, key)) throw keyChanged(owner);
        return chains.onRecord(owner, key);
    }

    /** Whether {@code other} is a predecessor of the owner's present key. */
    boolean precedes(PeerName owner, PeerKey other, PeerKey present) throws AgentException, IOException {
        Predicate<KeyChain> hasOther = chain -> chain.formerKeys().contains(other);
        return !other.equals(present) && hasOther.test(chainTo(owner, present, hasOther));
    }

    /** Pins the key unless another one is pinned or required, and returns whether it is pinned now. */
    private synchronized boolean pinFirst(PeerName owner, PeerKey key) throws IOException {
        Optional<PeerKey> pinned = pinned(owner);
        if (pinned.isPresent()) return pinned.get().equals(key);
        String required = fingerprintOf(owner);
        if (required == null) knownPeers.pin(trackerId, owner, key);
        else if (required.equals(Fingerprint.of(key))) knownPeers.accept(trackerId, owner, key);
        return isPinned(owner, key);
    }

    private synchronized void follow(PeerName owner, List<SignedSuccession> offered) throws IOException {
        String required = fingerprintOf(owner);
        Optional<PeerKey> trusted = pinned(owner)
                .or(() -> offered.stream()
                        .map(SignedSuccession::formerKey)
                        .filter(key -> Fingerprint.of(key).equals(required))
                        .findFirst());
        if (trusted.isEmpty()) return;
        KeyChain chain = chains.onRecord(owner, trusted.get()).withPredecessors(offered);
        if (!owner.equals(self)) chain = chain.withSuccessors(offered);
        chains.record(owner, chain);
        if (!chain.key().equals(trusted.get())) knownPeers.accept(trackerId, owner, chain.key());
    }

    /** Pins another machine's key in place of any other, unless the settings name its fingerprint. */
    synchronized void accept(PeerName owner, PeerKey key) throws AgentException, IOException {
        if (fingerprintOf(owner) != null || owner.equals(self)) throw keyChanged(owner);
        knownPeers.accept(trackerId, owner, key);
    }

    private boolean isPinned(PeerName owner, PeerKey key) throws IOException {
        return pinned(owner).equals(Optional.of(key));
    }

    private @Nullable String fingerprintOf(PeerName owner) {
        String required = ofGateway.get(owner);
        return required != null ? required : configured.get(owner);
    }

    private AgentException keyChanged(PeerName owner) {
        String required = fingerprintOf(owner);
        if (required == null || owner.equals(self))
            return ErrorCode.KEY_CHANGED.exception(
                    owner + " has a different key than the one that this machine has pinned",
                    KnownPeers.howToAccept(owner));
        String source = ofGateway.containsKey(owner) ? "--trust or gateway-trust" : "the setting \"fingerprints\"";
        return ErrorCode.KEY_CHANGED.exception(
                "the key of " + owner + " does not have the fingerprint " + required,
                Advice.of("compare " + source + " with what this prints on " + owner + ": ")
                        .commandForOthers("fingerprint"));
    }
}
