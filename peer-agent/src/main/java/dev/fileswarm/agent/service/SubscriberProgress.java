package dev.fileswarm.agent.service;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far a subscriber is with the version that a tag points to.
 *
 * @param bytesReceived the part of the version that came over the network
 * @param reason why the subscriber waits or has failed; may have several lines
 */
@NullMarked
public record SubscriberProgress(
        State state,
        long bytesDone,
        long bytesTotal,
        long bytesPerSecond,
        long bytesReceived,
        @Nullable String reason) {

    /** The states that a subscriber reports. */
    public enum State {
        /** For the tracker, a version, a source, or a halted rollout. */
        WAITING,
        DOWNLOADING,
        /** Has the version, and has not switched to it yet. */
        STAGED,
        LIVE,
        FAILED;

        /** The spelling in JSON and in tables. */
        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static SubscriberProgress waiting(@Nullable String reason) {
        return new SubscriberProgress(State.WAITING, 0, 0, 0, 0, reason);
    }

    public static SubscriberProgress failed(String reason) {
        return new SubscriberProgress(State.FAILED, 0, 0, 0, 0, reason);
    }
}
