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
    /** All. */
    @JsonProperty("released")
    RELEASED,
    /** None, until a retry or the next move. */
    @JsonProperty("halted")
    HALTED;

    /** Whether reports and presence can end this phase. */
    boolean isGated() {
        return this == STAGING || this == CANARY;
    }
}
