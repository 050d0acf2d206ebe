package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.rollout.Report;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/** How far a former key's records of one artifact are valid. */
record SuccessionLimit(
        @NotNull String name,

        @NotNull
        @Pattern(regexp = "[0-9a-f]{32}", message = "must be 32 hexadecimal digits in lower case")
        @Schema(description = "Random, so that the entry's digest does not reveal a private name.")
        String salt,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) Long lastNumber,
        @NotNull @Min(0) @Max(Report.MAX_INTEGER) Long lastCounter) {}
