package dev.fileswarm.tracker.overview;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import io.swagger.v3.oas.annotations.media.Schema;

/** The response of {@code GET /overview}. */
@Schema(name = "Overview")
record OverviewView(
        @Schema(requiredMode = REQUIRED, description = "Registered peers.")
        long peers,

        @Schema(requiredMode = REQUIRED) long peersOnline,
        @Schema(requiredMode = REQUIRED) long offers,

        @Schema(requiredMode = REQUIRED, description = "The total size of the offers whose owner is online.")
        long offeredBytesOnline,

        @Schema(
                requiredMode = REQUIRED,
                description =
                        "Whether there are too many offers to count, so that both totals of offers are lower bounds.")
        boolean truncated,

        @Schema(requiredMode = REQUIRED, description = "Whether the request carried an operator token.")
        boolean operator,

        @Schema(requiredMode = REQUIRED) Store store) {

    @Schema(name = "StoreStatus")
    record Store(
            @Schema(requiredMode = REQUIRED, description = "False if this tracker's clock is too far from the store's.")
            boolean healthy,

            @Schema(requiredMode = REQUIRED, description = "The round-trip time of one command.")
            long latencyMillis,

            @Schema(requiredMode = REQUIRED, description = "How far the store's clock is ahead.")
            long clockSkewMillis,

            @Schema(description = "False if writes do not reach a majority of the replica set.")
            boolean writable) {}
}
