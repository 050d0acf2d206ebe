package dev.fileswarm.tracker.rollout;

import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.bson.Document;

/** How far a subscriber's local work is. */
@Schema(description = "Local work, such as checking or copying files. Reporting it needs the feature `steps`.")
record Step(
        @NotNull
        @Pattern(regexp = "^[a-z ]{1,32}$", message = "must be 1 to 32 lower-case letters or spaces")
        @Schema(example = "copying")
        String name,

        @NotNull @Min(0) @Max(ReportsRequest.MAX_INTEGER) Long bytesDone,

        @NotNull @Min(0) @Max(ReportsRequest.MAX_INTEGER) @Schema(description = "0 if the step cannot be measured.")
        Long bytesTotal,

        @NotNull @Min(0) @Max(ReportsRequest.MAX_INTEGER) Long bytesPerSecond) {
    Document toBson() {
        return new Document("name", name)
                .append("bytesDone", bytesDone)
                .append("bytesTotal", bytesTotal)
                .append("bytesPerSecond", bytesPerSecond);
    }

    static Step of(Document bson) {
        return new Step(
                bson.getString("name"),
                bson.getLong("bytesDone"),
                bson.getLong("bytesTotal"),
                bson.getLong("bytesPerSecond"));
    }
}
