package dev.fileswarm.protocol.signing;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The cluster's signed statement that a key may read a scope (docs/internals/wire-protocol.md, "Grants").
 *
 * @param text the whole grant as it is sent
 * @param epoch increases when a reader is removed
 */
public record Grant(String text, Scope scope, PeerKey key, long epoch, Instant expiresAt) {
    public static final int MAX_TEXT_BYTES = 512;

    private static final String HEADER = "fileswarm-grant/1";
    private static final Duration MIN_EXTENSION = Duration.ofMinutes(30);

    /** Returns the text of a new grant. */
    public static String issue(
            Scope scope, PeerKey key, long epoch, Instant expiresAt, UnaryOperator<byte[]> clusterSigner) {
        return Credential.signed(clusterSigner, HEADER, scope.id(), key, epoch, expiresAt.getEpochSecond());
    }

    /** Parses a grant; empty if it is malformed or the cluster has not signed it. It may have expired. */
    public static Optional<Grant> verify(String text, PeerKey clusterKey) {
        try {
            String[] lines = Credential.signedLines(text, clusterKey, HEADER);
            return Optional.of(new Grant(
                    text,
                    new Scope(lines[1]),
                    PeerKey.parse(lines[2]),
                    Long.parseLong(lines[3]),
                    Instant.ofEpochSecond(Long.parseLong(lines[4]))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    public boolean isExpired(Instant now) {
        return !now.isBefore(expiresAt);
    }

    /** Whether a renewal brings nothing that is worth a signature check at every linked agent. */
    public boolean isAsGoodAs(Grant renewed) {
        return scope.equals(renewed.scope)
                && key.equals(renewed.key)
                && epoch == renewed.epoch
                && renewed.expiresAt.isBefore(expiresAt.plus(MIN_EXTENSION));
    }
}
