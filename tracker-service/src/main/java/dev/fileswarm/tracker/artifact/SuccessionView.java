package dev.fileswarm.tracker.artifact;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

@Schema(
        name = "Succession",
        description =
                "A change of an owner's key. `digests` has every artifact, and `artifacts` those that you may read.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record SuccessionView(
        @Schema(requiredMode = REQUIRED) String owner,
        @Schema(requiredMode = REQUIRED) String formerKey,
        @Schema(requiredMode = REQUIRED) String newKey,
        @Schema(requiredMode = REQUIRED) List<String> digests,
        @Schema(requiredMode = REQUIRED) List<SuccessionLimit> artifacts,

        @Schema(requiredMode = REQUIRED, description = "By the new key.")
        String signature,

        @Schema(description = "By the former key; absent if it was lost.") @Nullable
        String formerSignature) {

    static SuccessionView of(PeerInfo owner, SuccessionDocument succession, Predicate<SuccessionLimit> isVisible) {
        return new SuccessionView(
                owner.name().value(),
                succession.formerKey(),
                succession.newKey(),
                succession.digests(),
                succession.artifacts().stream().filter(isVisible).toList(),
                succession.signature(),
                succession.formerSignature());
    }
}
