package dev.fileswarm.tracker.peer.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.PeerView;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;

@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "Session")
record SessionView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String name,

        @Schema(description = "Send it as 'Authorization: Bearer TOKEN'.", requiredMode = Schema.RequiredMode.REQUIRED)
        String token,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) Instant tokenExpiresAt,

        @Schema(
                description = "Binds the name to its key, signed by the cluster; absent for a name without a key."
                        + " Payload and signature in base64url, separated by a dot.")
        String credential,

        Instant credentialExpiresAt,
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) PeerView peer,

        @Schema(description = "The addresses at which the name was online until this sign-in; empty if it was offline.")
        List<PeerAddress> replacedAddresses) {}
