package dev.fileswarm.tracker.peer;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;

/** What a heartbeat is answered with; an announcement is one too. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HeartbeatAnswer(
        @Schema(description = "When the lease expires.", requiredMode = Schema.RequiredMode.REQUIRED)
        Instant leaseUntil,

        @Schema(
                description = "Epoch of the latest stored announcement; 0 before the first.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        long epoch,

        @Schema(
                description = "Sequence number of the latest stored announcement. Resend any later ones.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        long sequence,

        @Schema(description = "Number of messages in the inbox.", requiredMode = Schema.RequiredMode.REQUIRED)
        long waitingMessages,

        @Schema(description = "Increases when presence or offers change.", requiredMode = Schema.RequiredMode.REQUIRED)
        long tableVersion,

        @Schema(
                description = "Changes when a ban is added or lifted. Reload the bans when it does.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        long bansVersion,

        @Schema(description = "A new credential, present once the last one is past half its lifetime.")
        String credential,

        Instant credentialExpiresAt,

        @Schema(
                description =
                        "The addresses at which the peer is listed. A sign-in from another process replaces them.")
        List<PeerAddress> addresses,

        @Schema(description = "The version on the peer's record; empty if there is none. Sign in again to replace it.")
        String agentVersion,

        @Schema(description = "Changes with the readers of any artifact. Renew your grants when it does.")
        long readersVersion,

        @Schema(description = "Your site, from your status report or else your invitation.")
        String site) {}
