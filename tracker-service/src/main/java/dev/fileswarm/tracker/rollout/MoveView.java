package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.artifact.TagMove;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Schema(name = "Move", description = "A signed move of a tag, and how its rollout ended.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record MoveView(
        @Schema(requiredMode = REQUIRED) long counter,

        @Schema(requiredMode = REQUIRED, description = "The version's number.")
        long version,

        @Schema(requiredMode = REQUIRED, description = "Optional signed fields.")
        Map<String, String> attributes,

        @Schema(requiredMode = REQUIRED) String signature,

        @Schema(requiredMode = REQUIRED, description = "The owner or writer that signed the move.", example = "ann")
        String signer,

        @Nullable Instant startedAt,

        @Schema(requiredMode = REQUIRED, description = "The last phase of its rollout.")
        Phase phase,

        @Schema(requiredMode = REQUIRED, description = "The most subscribers that its rollout had.")
        int subscribers,

        @Schema(
                requiredMode = REQUIRED,
                description = "The most subscribers that ran the version, without the unhealthy ones.")
        int live,

        @Schema(
                requiredMode = REQUIRED,
                description = "The subscribers on which it failed and did not become live later.")
        int failed,

        @Schema(
                requiredMode = REQUIRED,
                description = "`good` if it was released and, if it had subscribers, became live on more of them"
                        + " than it failed on; else `failed` if it halted or failed on any."
                        + " An attachable subscriber on which no hook judged the version outvotes no failure."
                        + " A move is also `failed` if most of its machines are `unhealthy`.")
        Outcome outcome,

        @Schema(requiredMode = REQUIRED, description = "Whether the version has been removed since.")
        boolean removed,

        @Schema(description = "The subscribers that are unhealthy on the version, or were when it was superseded.")
        int unhealthy,

        @Schema(description = "How long the canaries must be live and healthy.") @Nullable
        Long soakSeconds,

        @Schema(description = "An estimate of what is left of the soak. Only in the phase `canary`.") @Nullable
        Long soakRemainingSeconds) {

    static MoveView of(RecordedMove recorded, PeerName owner, boolean removed, @Nullable Long soakRemainingSeconds) {
        TagMove move = recorded.move();
        return new MoveView(
                move.counter(),
                move.number(),
                move.attributes(),
                move.signature(),
                move.attributes().getOrDefault("writer", owner.value()),
                recorded.startedAt(),
                recorded.phase(),
                recorded.subscribers(),
                recorded.liveAndWell(),
                recorded.failed(),
                recorded.outcome(),
                removed,
                recorded.census().unhealthy(),
                Strategy.of(move.attributes()).soakSeconds(),
                soakRemainingSeconds);
    }
}
