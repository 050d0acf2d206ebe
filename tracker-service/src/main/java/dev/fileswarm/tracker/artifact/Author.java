package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;

/**
 * Who changes an artifact. What is stored belongs to the owner and counts against the owner's quotas.
 *
 * @param signer the owner, or one of its writers
 */
record Author(PeerInfo owner, PeerInfo signer) {
    boolean isWriter() {
        return !signer.name().equals(owner.name());
    }
}
