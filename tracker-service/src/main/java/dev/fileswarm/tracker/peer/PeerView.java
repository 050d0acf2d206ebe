package dev.fileswarm.tracker.peer;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;

@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "Peer")
public record PeerView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String name,

        @Schema(description = "The raw Ed25519 public key, in base64url; absent for a name without one.")
        String key,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) boolean online,
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) Instant registeredAt,
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) Instant lastSeenAt,

        @Schema(description = "Absent for anonymous callers; empty while the peer is offline.")
        List<PeerAddress> addresses,

        @Schema(
                description =
                        "The version reported at the last sign-in. Absent for anonymous callers, and if none was reported.")
        String agentVersion,

        @Schema(description = "True for a member that vanishes when it stops; otherwise absent.")
        Boolean ephemeral) {
    public static PeerView of(PeerInfo peer, boolean withAddresses) {
        return of(peer, PeerInfo::addresses, withAddresses);
    }

    public static PeerView of(PeerInfo peer, Connectivity.View view, boolean withAddresses) {
        return new PeerView(
                peer.name().value(),
                peer.key(),
                peer.online(),
                peer.registeredAt(),
                peer.lastSeenAt(),
                withAddresses ? view.addressesOf(peer) : null,
                withAddresses ? peer.agentVersion() : null,
                peer.ephemeral() ? true : null);
    }
}
