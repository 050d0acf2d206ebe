package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.TagView;
import io.swagger.v3.oas.annotations.media.Schema;

/** What one subscriber should do about one tag. */
@Schema(
        name = "Assignment",
        description = "Download and stage the version at once; switch to it once maySwitch is true.")
public record AssignmentView(
        @Schema(requiredMode = REQUIRED) TagView move,
        @Schema(requiredMode = REQUIRED) Phase phase,

        @Schema(requiredMode = REQUIRED, description = "The number of retries.")
        int attempt,

        @Schema(requiredMode = REQUIRED, description = "Whether it is the subscriber's turn.")
        boolean maySwitch) {}
