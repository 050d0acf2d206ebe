package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.PeerKey;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.tracker.SignedWriters;
import java.util.HashMap;
import java.util.Map;

/**
 * An artifact that this peer may push to.
 *
 * @param signer this peer: the owner, or one of its writers
 */
record WriteAccess(PeerName owner, PeerKey ownerKey, ArtifactName name, PeerName signer) {
    /** The attributes of a record, with the one that names this peer if it is a writer. */
    Map<String, String> attributed(Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        if (!signer.equals(owner)) all.put(SignedWriters.ATTRIBUTE, signer.value());
        return all;
    }

    Reference reference(Reference.Selector selector) {
        return new Reference(owner, name, selector);
    }
}
