package dev.fileswarm.agent.tracker;

import dev.fileswarm.protocol.signing.PeerKey;

/** A peer's own key, which can sign. Thread-safe. */
public interface Signer {
    PeerKey key();

    /** The Ed25519 signature over the message: 64 bytes. */
    byte[] sign(byte[] message);
}
