package dev.fileswarm.tracker.rollout;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.fileswarm.tracker.artifact.TagMove;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A signed move of a tag, and how its rollout went. The counts outlast the reports that they came from.
 *
 * @param startedAt null for a move from before the tracker kept a history
 * @param phase the last phase of the rollout
 * @param subscribers the most subscribers that the rollout had
 * @param live the most subscribers that ran the version
 * @param failed the subscribers on which the version failed, less those on which it became live later
 */
record RecordedMove(TagMove move, @Nullable Instant startedAt, Phase phase, int subscribers, int live, int failed) {
    enum Outcome {
        /** Released and, if it had subscribers, live on more of them than it failed on. */
        @JsonProperty("good")
        GOOD,
        @JsonProperty("failed")
        FAILED,
        /** Still running, or superseded before it was good or had failed. */
        @JsonProperty("unfinished")
        UNFINISHED
    }

    Outcome outcome() {
        if (phase == Phase.RELEASED && (subscribers == 0 || live > failed)) return Outcome.GOOD;
        return phase == Phase.HALTED || failed > 0 ? Outcome.FAILED : Outcome.UNFINISHED;
    }

    /** Adds what the stored reports say now. */
    RecordedMove withCounts(int liveNow, int failedNow) {
        int gained = Math.max(0, liveNow - live);
        return new RecordedMove(
                move,
                startedAt,
                phase,
                Math.max(subscribers, live + gained),
                live + gained,
                Math.max(failedNow, failed - gained));
    }
}
