package dev.fileswarm.tracker.rollout;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Which subscribers may switch to a rollout's version. {@link RolloutState} has the transitions. */
enum Phase {
    /** None, until every online subscriber has staged the version. */
    @JsonProperty("staging")
    STAGING,
    /** Only the canaries. */
    @JsonProperty("canary")
    CANARY,
    /** Only the canaries, which are live, until a promotion. */
    @JsonProperty("paused")
    PAUSED,
    /** Those that have a place in the batch. */
    @JsonProperty("rolling")
    ROLLING,
    /** All, except that subscribers that missed the batches still need a place in one. */
    @JsonProperty("released")
    RELEASED,
    /** None, until a retry or the next move. */
    @JsonProperty("halted")
    HALTED;

    /** Whether reports and presence can end this phase. */
    boolean isGated() {
        return this != RELEASED && this != HALTED;
    }
}
