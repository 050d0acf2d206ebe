package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.signing.Signatures;

/**
 * Who changes an artifact. What is stored belongs to the owner and counts against the owner's quotas.
 *
 * @param member the caller
 * @param signerName the owner's name, or a name on its list of writers
 * @param signerKey the member's own key, or the writer key that it has proved
 */
record Author(PeerInfo owner, PeerInfo member, String signerName, String signerKey) {
    static Author ofOwner(PeerInfo owner) {
        return new Author(owner, owner, owner.name().value(), owner.key());
    }

    boolean isWriter() {
        return !member.name().equals(owner.name());
    }

    boolean hasSigned(byte[] payload, String signature) {
        return Signatures.isValid(signerKey, payload, signature);
    }
}
