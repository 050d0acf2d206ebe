package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Which subscribers may switch to a rollout's version. The tracker's {@code RolloutState} has the transitions. */
public enum Phase {
    /** None, until every online subscriber has staged the version. */
    @JsonEnumDefaultValue
    STAGING,
    /** Only the canaries. */
    CANARY,
    /** Only the canaries, which are live, until a promotion. */
    PAUSED,
    /** Those that have a place in the batch. */
    ROLLING,
    /** All, except that subscribers that missed the batches still need a place in one. */
    RELEASED,
    /** None, until a retry or the next move. */
    HALTED;

    /** Whether reports and presence can end this phase. */
    public boolean isGated() {
        return this != RELEASED && this != HALTED;
    }

    /** The spelling in JSON, metrics and tables. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
