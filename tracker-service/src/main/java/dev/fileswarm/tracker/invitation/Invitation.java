package dev.fileswarm.tracker.invitation;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;

/**
 * A stored invitation.
 *
 * @param id the start of the hash; not a secret
 * @param hash the SHA-256 of the secret, in hexadecimal
 * @param standing whether its secret is, or was, the one in the tracker's own join link
 * @param file the name of the file that provided its secret; null if the tracker made it
 * @param origin the id of the first invitation in a series of replacements; null outside of such a series
 */
@Document("invitations")
public record Invitation(
        @MongoId(FieldType.STRING) String id,
        String hash,
        boolean standing,
        Terms terms,
        long used,
        Instant createdAt,
        @Nullable Instant revokedAt,
        @Nullable String file,
        @Nullable String origin) {
    /** Whether an invitation admits a machine, or why not. */
    public enum State {
        @JsonProperty("usable")
        USABLE,
        @JsonProperty("revoked")
        REVOKED,
        @JsonProperty("used-up")
        USED_UP,
        @JsonProperty("expired")
        EXPIRED
    }

    /** Whether both are the same invitation, or one has taken the other's place. */
    public boolean isOfSeries(Invitation other) {
        return series().equals(other.series())
                || (standing && other.standing)
                || (file != null && file.equals(other.file));
    }

    String series() {
        return Objects.requireNonNullElse(origin, id);
    }

    public State state(Instant now) {
        if (revokedAt != null) return State.REVOKED;
        if (terms.uses() != null && used >= terms.uses()) return State.USED_UP;
        if (terms.expiresAt() != null && !now.isBefore(terms.expiresAt())) return State.EXPIRED;
        return State.USABLE;
    }

    /** Fails with the reason unless the invitation admits another machine. */
    public void requireUsable(Instant now) {
        switch (state(now)) {
            case USABLE -> {}
            case REVOKED -> throw refusal(ErrorCode.INVITATION_REVOKED, "has been revoked");
            case USED_UP ->
                throw refusal(
                        ErrorCode.INVITATION_USED_UP,
                        "is used up: it was for " + used + (used == 1 ? " machine" : " machines"));
            case EXPIRED ->
                throw refusal(
                        ErrorCode.INVITATION_EXPIRED,
                        "expired at "
                                + Objects.requireNonNull(terms.expiresAt()).truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private ProblemException refusal(ErrorCode code, String reason) {
        return new ProblemException(
                code, "Invitation " + id + " " + reason + ". Ask the tracker's operator for a new one.");
    }
}
