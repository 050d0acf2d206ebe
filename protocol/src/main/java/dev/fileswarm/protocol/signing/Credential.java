package dev.fileswarm.protocol.signing;

import dev.fileswarm.protocol.name.PeerName;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tracker's signed word that a name belongs to a key, by which peers check each other while the tracker is away
 * (docs/internals/wire-protocol.md, "The credential").
 *
 * @param text the whole credential as it travels
 */
public record Credential(String text, String trackerId, PeerName name, PeerKey key, Instant expiresAt) {
    public static final int MAX_TEXT_BYTES = 1_024;

    private static final String HEADER = "fileswarm-credential/1";

    /**
     * Reads a credential and checks the cluster's signature, but not whether it has expired or whose it is.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public static Credential verify(String text, PeerKey clusterKey) {
        String[] lines = signedLines(text, clusterKey, HEADER);
        return new Credential(text, lines[1], new PeerName(lines[2]), PeerKey.parse(lines[3]), expiry(lines[4]));
    }

    /** Returns the text of a new credential. */
    public static String issue(
            String trackerId, PeerName name, PeerKey key, Instant expiresAt, UnaryOperator<byte[]> clusterSigner) {
        return signed(clusterSigner, HEADER, trackerId, name, key, expiresAt.getEpochSecond());
    }

    /** Signs lines into the envelope that credentials and grants share. */
    static String signed(UnaryOperator<byte[]> clusterSigner, Object... lines) {
        byte[] payload = Stream.of(lines)
                .map(Object::toString)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return base64.encodeToString(payload) + "." + base64.encodeToString(clusterSigner.apply(payload));
    }

    /** Verifies the envelope, and returns its five lines. */
    static String[] signedLines(String text, PeerKey clusterKey, String header) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 2 || text.length() > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("not a credential: expected PAYLOAD.SIGNATURE");
        }
        byte[] payload = Base64.getUrlDecoder().decode(parts[0]);
        if (!clusterKey.verifies(payload, Base64.getUrlDecoder().decode(parts[1]))) {
            throw new IllegalArgumentException("the credential was not signed by this cluster");
        }
        String[] lines = new String(payload, StandardCharsets.UTF_8).split("\n", -1);
        if (lines.length != 5 || !lines[0].equals(header)) {
            throw new IllegalArgumentException("not a credential of a known kind");
        }
        return lines;
    }

    private static Instant expiry(String seconds) {
        try {
            return Instant.ofEpochSecond(Long.parseLong(seconds));
        } catch (NumberFormatException | DateTimeException e) {
            throw new IllegalArgumentException("the credential expires at no time: \"" + seconds + "\"", e);
        }
    }

    public boolean isExpired(Instant now) {
        return !now.isBefore(expiresAt);
    }
}
