package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A signed list of writers, which replaces the artifact's list. */
record WritersRequest(
        @NotNull @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = "Above the counter of the stored list.")
        Long counter,

        @NotNull @Size(max = MAX_WRITERS) List<@NotNull @Valid WriterRequest> writers,

        @NotNull @Pattern(regexp = PublishRequest.SIGNATURE, message = PublishRequest.SIGNATURE_RULE)
        String signature) {
    /** Removed writers included. */
    static final int MAX_WRITERS = 1_000;

    static final String KEY = "[A-Za-z0-9_-]{43}";
    static final String KEY_RULE = "must be 32 bytes in base64url without padding";

    record WriterRequest(
            @NotNull String name,

            @NotNull @Pattern(regexp = KEY, message = KEY_RULE)
            String key,

            @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = Writer.LAST_NUMBER) @Nullable
            Long lastNumber,

            @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = Writer.LAST_COUNTER) @Nullable
            Long lastCounter,

            @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = Writer.FIRST_NUMBER) @Nullable
            Long firstNumber) {

        Writer toWriter() {
            if ((lastNumber == null) != (lastCounter == null))
                throw ProblemException.invalid("writers", "must have both lastNumber and lastCounter, or neither");
            return new Writer(new PeerName(name).value(), key, lastNumber, lastCounter, firstNumber);
        }
    }

    WritersDocument toDocument(ArtifactId id, String member) {
        return new WritersDocument(
                ArtifactIds.key(id),
                member,
                counter,
                writers.stream().map(WriterRequest::toWriter).toList(),
                signature,
                0,
                List.of(),
                null);
    }
}
