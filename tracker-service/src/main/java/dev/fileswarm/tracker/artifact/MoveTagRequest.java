package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.rollout.Report;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A signed move of a tag to a version that exists. */
record MoveTagRequest(
        @NotNull @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = "The version's number.")
        Long number,

        @NotNull @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = "Above the sequence's lastCounter.")
        Long counter,

        @Schema(description = "Optional signed fields: " + Attributes.RULE + ".")
        @Nullable
        @Size(max = Attributes.MAX_ENTRIES)
        Map<String, String> attributes,

        @NotNull @Pattern(regexp = PublishRequest.SIGNATURE, message = PublishRequest.SIGNATURE_RULE)
        String signature) {

    TagMove toMove(String tag) {
        TagId.requireValidName(tag);
        return new TagMove(tag, number, counter, Strategy.requireValid("attributes", attributes), signature);
    }
}
