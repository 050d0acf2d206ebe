package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.model.Digest;
import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import java.util.HexFormat;
import java.util.Locale;

/** A key in a form that two people can compare: 128 bits of its SHA-256, in eight groups of four hex digits. */
public final class Fingerprint {
    private static final int BYTES = 16;
    private static final int GROUP_DIGITS = 4;

    private Fingerprint() {}

    public static String of(PeerKey key) {
        byte[] hash = Digest.newSha256().digest(key.toBytes());
        return grouped(HexFormat.of().formatHex(hash, 0, BYTES));
    }

    /** Normalizes a fingerprint that a user has typed. Case, spaces and colons do not matter. */
    public static String parse(String text) {
        String digits = text.replaceAll("[\\s:]", "").toLowerCase(Locale.ROOT);
        if (digits.length() == 2 * BYTES && digits.chars().allMatch(HexFormat::isHexDigit)) return grouped(digits);
        throw CommandFailure.usage(
                "invalid fingerprint \"" + Printable.excerpt(text) + "\"", "give all eight groups of four hex digits");
    }

    private static String grouped(String digits) {
        return String.join(" ", digits.split("(?<=\\G.{" + GROUP_DIGITS + "})"));
    }
}
