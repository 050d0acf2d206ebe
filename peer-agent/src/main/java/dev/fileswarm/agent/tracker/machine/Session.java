package dev.fileswarm.agent.tracker.machine;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;

/**
 * What signing in gives.
 *
 * @param token for the Authorization header; secret
 * @param credential null for a name without a key
 * @param replacedAddresses where the name was online until this sign-in
 */
public record Session(
        PeerName name,
        String token,
        Instant tokenExpiresAt,
        String credential,
        Instant credentialExpiresAt,
        PeerInfo peer,
        List<PeerEndpoint> replacedAddresses) {
    public Session {
        Required.field("name", name);
        Required.field("token", token);
        Required.field("tokenExpiresAt", tokenExpiresAt);
        Required.field("peer", peer);
        replacedAddresses = replacedAddresses == null ? List.of() : List.copyOf(replacedAddresses);
    }

    /** Leaves the token out. */
    @Override
    public String toString() {
        return "Session[" + name + ", until " + tokenExpiresAt + "]";
    }
}
