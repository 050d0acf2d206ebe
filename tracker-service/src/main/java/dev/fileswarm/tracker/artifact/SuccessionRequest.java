package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A signed succession, and the invitation that permits it. */
record SuccessionRequest(
        @NotNull @Size(max = 128) String joinSecret,

        @NotNull @Pattern(regexp = WritersRequest.KEY, message = WritersRequest.KEY_RULE)
        String formerKey,

        @NotNull @Pattern(regexp = WritersRequest.KEY, message = WritersRequest.KEY_RULE)
        String newKey,

        @NotNull @Size(max = MAX_ARTIFACTS) List<@NotNull @Valid SuccessionLimit> artifacts,

        @NotNull
        @Pattern(regexp = PublishRequest.SIGNATURE, message = PublishRequest.SIGNATURE_RULE)
        @Schema(description = "By the new key.")
        String signature,

        @Pattern(regexp = PublishRequest.SIGNATURE, message = PublishRequest.SIGNATURE_RULE)
        @Schema(description = "By the former key, unless it is lost.")
        @Nullable
        String formerSignature,

        @Size(max = 64)
        @Schema(description = "From the review. The request fails if the artifacts have changed since.")
        @Nullable
        String state) {
    /** About as many as a body has room for. */
    static final int MAX_ARTIFACTS = 10_000;

    SuccessionDocument toDocument(String member) {
        artifacts.forEach(limit -> ArtifactIds.requireValidName(limit.name()));
        if (artifacts.stream().map(SuccessionLimit::name).distinct().count() < artifacts.size())
            throw ProblemException.invalid("artifacts", "must name each artifact only once");
        String id =
                Digest.sha256(member + " " + signature + " " + formerSignature).toString();
        return new SuccessionDocument(id, member, formerKey, newKey, artifacts, signature, formerSignature);
    }
}
