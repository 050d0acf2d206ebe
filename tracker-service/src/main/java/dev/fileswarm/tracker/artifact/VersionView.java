package dev.fileswarm.tracker.artifact;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Map;

@Schema(name = "Version", description = "The signature covers every field except ownerKey and completeCopies.")
public record VersionView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String owner,

        @Schema(
                requiredMode = Schema.RequiredMode.REQUIRED,
                description = "The owner's Ed25519 key. Compare it with a pinned one.")
        String ownerKey,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "model")
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "1")
        long number,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "The tree id.")
        String tree,

        @Schema(
                requiredMode = Schema.RequiredMode.REQUIRED,
                description = "The content id of the tree's body, or its stand-in for a change.")
        String body,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "The sum of the file sizes in bytes.")
        long size,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) long files,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "By the publisher's clock.")
        Instant time,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) String message,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Optional signed fields.")
        Map<String, String> attributes,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) String signature,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Online peers that hold the whole version.")
        int completeCopies) {}
