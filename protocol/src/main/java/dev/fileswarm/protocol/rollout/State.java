package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.Locale;
import java.util.Set;

/** A subscriber's progress with one version. */
public enum State {
    /** Derived from presence, never reported. */
    OFFLINE,
    /** For the tracker, a version, a source, or a halted rollout. */
    @JsonEnumDefaultValue
    WAITING,
    DOWNLOADING,
    /** Has the version, and has not switched to it yet. */
    STAGED,
    LIVE,
    FAILED,
    /** An archive has the version. Archives take no part in rollouts. */
    @Hidden
    ARCHIVED;

    /** The states that a {@link Report} may have. */
    public static final Set<State> REPORTED = Set.of(WAITING, DOWNLOADING, STAGED, LIVE, FAILED);

    /** The spelling in JSON, metrics and tables. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
