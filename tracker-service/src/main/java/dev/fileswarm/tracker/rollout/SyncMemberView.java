package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;

@Schema(name = "SyncMember", description = "A machine that syncs a tag.")
record SyncMemberView(
        @Schema(requiredMode = REQUIRED, example = "ben") String peer,
        @Schema(requiredMode = REQUIRED) boolean online,
        @Schema(requiredMode = REQUIRED) Instant lastSeenAt,

        @Schema(requiredMode = REQUIRED, description = "Whether it has sent no report for three minutes.")
        boolean silent,

        @Schema(requiredMode = REQUIRED, description = "When it first reported its present state.")
        Instant since,

        @Schema(requiredMode = REQUIRED) SyncMemberReport report) {}
