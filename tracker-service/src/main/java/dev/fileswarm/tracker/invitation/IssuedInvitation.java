package dev.fileswarm.tracker.invitation;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A new invitation with its secret, which the operator sees only once. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record IssuedInvitation(
        @Schema(requiredMode = REQUIRED) InvitationView invitation,

        @Schema(requiredMode = REQUIRED, description = "The `joinSecret` for registering. No other response has it.")
        String secret,

        @Schema(description = "The join link. Absent if the tracker does not know its public address.") @Nullable
        String link,

        @Schema(description = "A shell command that installs the agent and joins, if the tracker serves one.") @Nullable
        String installLine) {}
