package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** How a move of a tag has turned out. */
public enum Outcome {
    /** Released and, if it had subscribers, live on more of them than it failed on. Against a failure, only those count that vouch for it. */
    GOOD,
    FAILED,
    /** Still running, or superseded before it was good or had failed. */
    @JsonEnumDefaultValue
    UNFINISHED;

    /** The spelling in JSON, metrics and tables. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
