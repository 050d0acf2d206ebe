package dev.fileswarm.agent.base.model;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A key in a form that two people can compare: 128 bits of its SHA-256, in eight groups of four hex digits. */
@NullMarked
public final class Fingerprint {
    private static final int BYTES = 16;
    private static final int GROUP_DIGITS = 4;

    private Fingerprint() {}

    public static String of(PeerKey key) {
        byte[] hash = Digest.newSha256().digest(key.toBytes());
        return grouped(HexFormat.of().formatHex(hash, 0, BYTES));
    }

    /** Normalizes a fingerprint that a user has typed. Case, spaces and colons do not matter. Empty if it is malformed. */
    public static Optional<String> parse(String text) {
        String digits = text.replaceAll("[\\s:]", "").toLowerCase(Locale.ROOT);
        if (digits.length() == 2 * BYTES && digits.chars().allMatch(HexFormat::isHexDigit))
            return Optional.of(grouped(digits));
        return Optional.empty();
    }

    private static String grouped(String digits) {
        return String.join(" ", digits.split("(?<=\\G.{" + GROUP_DIGITS + "})"));
    }
}
