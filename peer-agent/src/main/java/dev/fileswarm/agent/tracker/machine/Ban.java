package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import org.jspecify.annotations.Nullable;

/**
 * A name that the tracker's operator has shut out, or a placeholder for a revoked key.
 *
 * @param key null if the name had none
 * @param member the only name for which the key is revoked; null for all names
 */
public record Ban(
        PeerName name, @Nullable PeerKey key, @Nullable PeerName member) {
    public Ban {
        Required.field("name", name);
    }
}
