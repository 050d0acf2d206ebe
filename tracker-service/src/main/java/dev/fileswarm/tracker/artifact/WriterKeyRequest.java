package dev.fileswarm.tracker.artifact;

import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/** A member's proof that it holds a writer key. */
record WriterKeyRequest(
        @NotNull
        @Pattern(regexp = WritersRequest.KEY, message = WritersRequest.KEY_RULE)
        @Schema(description = "The writer's public Ed25519 key.")
        String key,

        @NotNull @Pattern(regexp = PublishRequest.SIGNATURE, message = PublishRequest.SIGNATURE_RULE)
        String signature) {}
