package dev.fileswarm.tracker.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.rollout.Report;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** What an archive has of one artifact. */
record ArchiveReport(@NotNull @Size(max = MAX_VERSIONS) List<@NotNull @Valid Version> versions) {
    static final int MAX_VERSIONS = 1_000;
    static final int MAX_REASON_LENGTH = 300;

    @Schema(name = "ArchivedVersion")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Version(
            @NotNull @Min(1) @Max(Report.MAX_INTEGER) Long number,

            @NotNull
            @Pattern(
                    regexp = "waiting|downloading|archived|failed",
                    message = "must be waiting, downloading, archived or failed")
            String state,

            @Min(0)
            @Max(Integer.MAX_VALUE)
            @Schema(description = "The attempt of the version's rollout in which it failed.")
            @Nullable
            Integer attempt,

            @CodePointLength(
                    max = MAX_REASON_LENGTH,
                    message = "must have at most " + MAX_REASON_LENGTH + " characters")
            @Schema(maxLength = MAX_REASON_LENGTH, description = "Why it waits or has failed. Untrusted text.")
            @Nullable
            String reason) {
        Version {
            reason = Report.printable(reason);
        }
    }
}
