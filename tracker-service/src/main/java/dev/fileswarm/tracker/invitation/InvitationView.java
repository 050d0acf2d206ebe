package dev.fileswarm.tracker.invitation;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An invitation, without its secret. */
@Schema(name = "Invitation")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InvitationView(
        @Schema(requiredMode = REQUIRED) String id,
        @Schema(requiredMode = REQUIRED) Invitation.State state,

        @Schema(requiredMode = REQUIRED, description = "Whether it is, or was, the tracker's own join link.")
        boolean standing,

        @Schema(requiredMode = REQUIRED) long used,

        @Schema(description = "Absent if unlimited.") @Nullable
        Integer uses,

        @Schema(requiredMode = REQUIRED) Instant createdAt,
        @Nullable Instant expiresAt,
        @Nullable Instant revokedAt,
        @Schema(requiredMode = REQUIRED) List<String> groups,
        @Nullable String site,
        @Schema(requiredMode = REQUIRED) boolean ephemeral,
        @Schema(requiredMode = REQUIRED) boolean reusableNames,
        @Nullable String note,

        @Schema(description = "The member whose key it replaces.") @Nullable
        String replaces,

        @Schema(description = "The name of the tracker's `--invitation-file` that it belongs to.") @Nullable
        String file) {

    public static InvitationView of(Invitation invitation, Instant now) {
        Terms terms = invitation.terms();
        return new InvitationView(
                invitation.id(),
                invitation.state(now),
                invitation.standing(),
                invitation.used(),
                terms.uses(),
                invitation.createdAt(),
                terms.expiresAt(),
                invitation.revokedAt(),
                terms.groups(),
                terms.site(),
                terms.ephemeral(),
                terms.reusableNames(),
                terms.note(),
                terms.replaces() == null ? null : terms.replaces().name(),
                invitation.file());
    }
}
