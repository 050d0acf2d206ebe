package dev.fileswarm.tracker.artifact;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@Schema(
        name = "RemovedVersions",
        description = "Excludes versions that the store has only forgotten, as after a restore.")
record RemovedView(
        @Schema(
                requiredMode = Schema.RequiredMode.REQUIRED,
                description = "The last number when the whole artifact was last removed; 0 if it never was.")
        long through,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Those that were removed singly since then.")
        List<Item> versions) {
    /** How many version numbers one answer covers. */
    static final int NUMBERS = 1000;

    @Schema(name = "RemovedVersion")
    record Item(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            long number,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String tree) {}
}
