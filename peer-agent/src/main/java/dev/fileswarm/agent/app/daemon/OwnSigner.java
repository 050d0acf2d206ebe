package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.tracker.Signer;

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
