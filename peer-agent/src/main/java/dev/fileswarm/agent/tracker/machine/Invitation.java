package dev.fileswarm.agent.tracker.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An invitation as the tracker lists it, without its secret.
 *
 * @param state usable, expired, used-up or revoked
 * @param standing whether it is, or was, the tracker's own join link
 * @param uses null if unlimited
 * @param replaces the member whose key it replaces
 * @param file the name of the tracker's {@code --invitation-file} that it belongs to
 */
@NullMarked
public record Invitation(
        String id,
        String state,
        boolean standing,
        long used,
        @Nullable Integer uses,
        Instant createdAt,
        @Nullable Instant expiresAt,
        List<String> groups,
        @Nullable String site,
        boolean ephemeral,
        boolean reusableNames,
        @Nullable String note,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String replaces,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String file) {

    /** The request for a new invitation. A limit of 0 is none. */
    public record Terms(
            int uses,
            long expiresInSeconds,
            List<String> groups,
            @Nullable String site,
            boolean ephemeral,
            boolean reusableNames,
            @Nullable String note,
            @Nullable PeerName replaces) {}

    /** A new invitation. It has no link if the tracker does not know its public address. */
    public record Issued(
            Invitation invitation,
            String secret,
            @Nullable String link,
            @Nullable String installLine) {
        /** Leaves the secret out. */
        @Override
        public String toString() {
            return invitation.toString();
        }
    }

    public boolean isUsable() {
        return state.equals("usable");
    }
}
