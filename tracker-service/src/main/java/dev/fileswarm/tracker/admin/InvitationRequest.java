package dev.fileswarm.tracker.admin;

import dev.fileswarm.protocol.name.Label;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.invitation.Terms;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The terms of a new invitation. */
record InvitationRequest(
        @Min(0)
        @Max(1_000_000)
        @Schema(description = "How many machines may join; 0 for any number. Default: 1.")
        @Nullable
        Integer uses,

        @Min(0) @Max(MAX_SECONDS) @Schema(description = "0 for never. Default: one day.") @Nullable
        Long expiresInSeconds,

        @Size(max = 32) @ArraySchema(schema = @Schema(pattern = Label.FORM)) @Nullable
        List<@NotNull @Pattern(regexp = Label.FORM, message = Label.RULE) String> groups,

        @Pattern(regexp = Label.FORM, message = Label.RULE) @Nullable
        String site,

        @Schema(description = "Its members vanish when they stop, and cannot own artifacts.") @Nullable
        Boolean ephemeral,

        @Schema(description = "A machine may take over the name of an offline member of this invitation.") @Nullable
        Boolean reusableNames,

        @Size(max = 200)
        @Pattern(regexp = "[^\\x00-\\x1f\\x7f]*", message = "must have no control characters")
        @Schema(description = "What the invitation is for.")
        @Nullable
        String note,

        @Schema(description = "The member whose key the invitation replaces.") @Nullable
        String replaces) {
    private static final long DAY_SECONDS = 86_400;
    private static final long MAX_SECONDS = 36_500 * DAY_SECONDS;

    Terms terms(Instant now, Peers peers) {
        int count = Objects.requireNonNullElse(uses, 1);
        long seconds = Objects.requireNonNullElse(expiresInSeconds, DAY_SECONDS);
        Terms terms = new Terms(
                count == 0 ? null : count,
                seconds == 0 ? null : now.plusSeconds(seconds),
                groups == null ? List.of() : groups.stream().distinct().sorted().toList(),
                site,
                Objects.requireNonNullElse(ephemeral, false),
                Objects.requireNonNullElse(reusableNames, false),
                note,
                null,
                replaces == null ? null : replaced(peers.known(new PeerName(replaces))));
        if (replaces != null
                && (count != 1
                        || !terms.groups().isEmpty()
                        || site != null
                        || terms.ephemeral()
                        || terms.reusableNames())) {
            throw ProblemException.invalid(
                    "replaces",
                    "can only be combined with expiresInSeconds and note, because the member keeps its terms");
        }
        if (terms.reusableNames() && terms.ephemeral()) {
            throw ProblemException.invalid(
                    "reusableNames", "cannot be combined with ephemeral, whose names are never reused");
        }
        if (terms.reusableNames() && count == 1) {
            throw ProblemException.invalid(
                    "uses", "must be more than 1 with reusable names, because each reinstallation takes one");
        }
        return terms;
    }

    private static Terms.Replaced replaced(PeerInfo member) {
        if (!member.hasKey() || member.ephemeral())
            throw ProblemException.invalid("replaces", "must name a member that has a key and is not ephemeral");
        return new Terms.Replaced(member.name().value(), member.key());
    }
}
