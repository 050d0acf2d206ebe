package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.protocol.signing.PeerKey;

/** Lets the tracker's client sign with the identity that links prove. */
public record OwnSigner(PeerIdentity identity) implements Signer {
    @Override
    public PeerKey key() {
        return identity.key();
    }

    @Override
    public byte[] sign(byte[] message) {
        return identity.sign(message);
    }
}
