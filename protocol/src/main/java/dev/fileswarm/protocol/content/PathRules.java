package dev.fileswarm.protocol.content;

import java.util.Optional;

/** The syntax and the order of paths, which indexes, changes and listings share (docs/internals/tree-format.md). */
public final class PathRules {
    /** Of one name, in UTF-8. Linux's NAME_MAX. */
    public static final int MAX_NAME_BYTES = 255;

    /** Of a path or a link target, in UTF-8. Linux's PATH_MAX without the terminator. */
    public static final int MAX_PATH_BYTES = 4095;

    private static final int BLOCK_CHARS = 64;

    private PathRules() {}

    /** Compares in index order: by UTF-8 bytes, with {@code /} below every other byte. */
    public static int compare(String left, String right) {
        if (left.equals(right)) return 0; // the usual case when two versions are merged, and much faster than the loop
        int length = Math.min(left.length(), right.length());
        int at = 0;
        // Paths in deep folders share a long start, which the JDK compares with vector instructions.
        while (at + BLOCK_CHARS <= length && left.regionMatches(at, right, at, BLOCK_CHARS)) at += BLOCK_CHARS;
        for (; at < length; at++) {
            if (left.charAt(at) != right.charAt(at)) return rank(left.codePointAt(at)) - rank(right.codePointAt(at));
        }
        return left.length() - right.length();
    }

    /** The sort key of a byte or a code point. */
    public static int rank(int character) {
        return character == '/' ? -1 : character;
    }

    /** Says why the names in these bytes make no path, as a predicate such as "is absolute". The caller checks their encoding. */
    public static Optional<String> problem(byte[] path, int length) {
        if (length > 0 && path[0] == '/') return Optional.of("is absolute");
        int start = 0;
        for (int end = 0; end <= length; end++) {
            if (end < length && path[end] != '/') continue;
            int nameBytes = end - start;
            if (nameBytes == 0) return Optional.of("has an empty name");
            if (nameBytes <= 2 && path[start] == '.' && path[end - 1] == '.')
                return Optional.of("has \".\" or \"..\" as a name");
            if (nameBytes > MAX_NAME_BYTES) return Optional.of("has a name of more than " + MAX_NAME_BYTES + " bytes");
            start = end + 1;
        }
        return Optional.empty();
    }
}
