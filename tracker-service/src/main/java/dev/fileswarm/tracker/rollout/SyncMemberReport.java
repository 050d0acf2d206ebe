package dev.fileswarm.tracker.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.rollout.Report;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** What a member of a synced folder has, and what it is doing. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SyncMemberReport(
        @NotNull
        @Pattern(regexp = "current|behind|paused|stopped", message = "must be current, behind, paused or stopped")
        String state,

        @NotNull
        @Min(0)
        @Max(Report.MAX_INTEGER)
        @Schema(description = "The last version of which it has had all files that it takes; 0 for none.")
        Long version,

        @Pattern(regexp = "[a-z0-9-]{1,100}", message = "must be a tree id")
        @Schema(description = "That version's tree id.")
        @Nullable
        String tree,

        @NotNull @Schema(description = "Whether those were all files of the version.")
        Boolean hasAll,

        @NotNull @Schema(description = "Whether it still has them, and takes the whole folder.")
        Boolean keepsAll,

        @CodePointLength(
                max = ArchiveReport.MAX_REASON_LENGTH,
                message = "must have at most " + ArchiveReport.MAX_REASON_LENGTH + " characters")
        @Schema(
                maxLength = ArchiveReport.MAX_REASON_LENGTH,
                description = "Why it is behind or has stopped. Untrusted text.")
        @Nullable
        String reason) {
    SyncMemberReport {
        reason = Report.printable(reason);
    }
}
