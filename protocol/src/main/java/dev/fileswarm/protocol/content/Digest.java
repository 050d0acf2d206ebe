package dev.fileswarm.protocol.content;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A SHA-256 value: 32 bytes. */
public final class Digest implements Comparable<Digest> {
    public static final int BYTES = 32;

    private static final MessageDigest UNUSED_SHA_256 = findSha256();

    static final int DIGITS = 2 * BYTES;

    private static final HexFormat HEX = HexFormat.of();

    private final byte[] bytes;
    /** Digests are keys of much that is looked up for each frame. */
    private final int hash;

    private Digest(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a SHA-256 value has 32 bytes, not " + bytes.length);
        }
        this.bytes = bytes;
        this.hash = Arrays.hashCode(bytes);
    }

    public static Digest of(byte[] bytes) {
        return new Digest(bytes.clone());
    }

    /** Reads the 32 bytes at {@code offset}. */
    public static Digest of(byte[] bytes, int offset) {
        return new Digest(Arrays.copyOfRange(bytes, offset, offset + BYTES));
    }

    /** Takes 32 bytes from the buffer. */
    public static Digest read(ByteBuffer buffer) {
        byte[] bytes = new byte[BYTES];
        buffer.get(bytes);
        return new Digest(bytes);
    }

    /**
     * Parses 64 lower-case hex digits.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static Digest parse(String hex) {
        if (!startsWithDigest(hex) || hex.length() != DIGITS) {
            throw new IllegalArgumentException("expected 64 lower-case hex digits, got \"" + hex + "\"");
        }
        return new Digest(HEX.parseHex(hex));
    }

    static boolean startsWithDigest(String text) {
        if (text.length() < DIGITS) return false;
        for (int i = 0; i < DIGITS; i++) {
            char digit = text.charAt(i);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) return false;
        }
        return true;
    }

    /** Hashes the text's UTF-8 bytes. */
    public static Digest sha256(String text) {
        return new Digest(newSha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the JDK's SHA-256, for one thread. A clone costs a fraction of the search among the providers. */
    public static MessageDigest newSha256() {
        try {
            return (MessageDigest) UNUSED_SHA_256.clone();
        } catch (CloneNotSupportedException e) {
            return findSha256();
        }
    }

    private static MessageDigest findSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public byte[] toBytes() {
        return bytes.clone();
    }

    public void writeTo(ByteBuffer buffer) {
        buffer.put(bytes);
    }

    /** Whether the 32 bytes at {@code offset} are this value. */
    public boolean matches(byte[] other, int offset) {
        return Arrays.equals(bytes, 0, BYTES, other, offset, offset + BYTES);
    }

    @Override
    public int compareTo(Digest other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof Digest digest && hash == digest.hash && Arrays.equals(bytes, digest.bytes));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The 64 hex digits. */
    @Override
    public String toString() {
        return HEX.formatHex(bytes);
    }
}
