package dev.fileswarm.agent.service.artifact;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A machine or a group that a synced folder is shared with.
 *
 * @param role owner, writer or reader
 * @param version the last one that it has had; 0 for none
 * @param since when it fell behind, paused, stopped or went offline; otherwise null
 * @param reason why it is behind, has stopped or keeps files back, as it says itself; null if it gives none
 */
@NullMarked
public record SyncMember(
        String name,
        String role,
        State state,
        long version,
        @Nullable Instant since,
        @Nullable String reason) {
    /** What a member has, compared with the newest version. */
    public enum State {
        WHOLE("has everything"),
        PART("has its part"),
        BEHIND("behind"),
        PAUSED("paused"),
        STOPPED("stopped"),
        OFFLINE("offline"),
        INVITED("has not joined"),
        GROUP("a group of machines");

        private final String words;

        State(String words) {
            this.words = words;
        }

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The state in a user's words. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String activity() {
        return state.words;
    }

    /** Whether it lacks a version, and will get that without anything else happening. */
    public boolean isFetching(long wanted) {
        return state == State.BEHIND && reason == null && version < wanted;
    }
}
