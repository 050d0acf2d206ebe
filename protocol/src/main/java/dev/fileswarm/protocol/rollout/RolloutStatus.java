package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether a rollout has reached its subscribers. */
public enum RolloutStatus {
    @JsonEnumDefaultValue
    RUNNING,
    COMPLETE,
    FAILED;

    /** The spelling in JSON, metrics and tables. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
