package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.text.Utf8;
import dev.fileswarm.protocol.content.PathRules;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The syntax and the order of the paths in a tree. */
public final class TreePaths {
    private TreePaths() {}

    /** Compares in index order: by UTF-8 bytes, with {@code /} below every other byte. */
    public static int compare(String left, String right) {
        return PathRules.compare(left, right);
    }

    /** The last name of a path. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The path of the folder that holds an entry; empty for the root. */
    public static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** The path of a name in a folder, which is empty for the root. */
    public static String child(String folder, String name) {
        return folder.isEmpty() ? name : folder + '/' + name;
    }

    /** The rest of a path that lies inside a folder, which is empty for the root. */
    public static String relative(String path, String folder) {
        return folder.isEmpty() ? path : path.substring(folder.length() + 1);
    }

    /** Whether a path lies inside a folder other than the root, at any depth. */
    public static boolean isBelow(String path, String folder) {
        return path.startsWith(folder) && path.startsWith("/", folder.length());
    }

    /** Whether a path is the root or below it. The empty root is that of the tree. */
    public static boolean isWithin(String path, String root) {
        return root.isEmpty() || path.equals(root) || isBelow(path, root);
    }

    /** Whether a path is neither too long nor too deep for a tree. */
    public static boolean isWithinLimits(String path) {
        // A character takes at most three bytes, and each level at least two characters.
        if (3 * path.length() <= TreeLimits.MAX_NAME_BYTES && path.length() < 2 * TreeLimits.MAX_DEPTH) return true;
        return path.getBytes(StandardCharsets.UTF_8).length <= TreeLimits.MAX_PATH_BYTES
                && name(path).getBytes(StandardCharsets.UTF_8).length <= TreeLimits.MAX_NAME_BYTES
                && path.chars().filter(character -> character == '/').count() < TreeLimits.MAX_DEPTH;
    }

    /** The path with its last name in a form that all names share which differ from it only by case or normalization. */
    public static String folded(String path) {
        if (isFolded(path)) return path;
        return child(
                parent(path),
                NameCollisions.folded(name(path), /* byCase= */ true, /* byNormalization= */ true)
                        .toLowerCase(Locale.ROOT));
    }

    /** Most names are ASCII without capitals. */
    private static boolean isFolded(String path) {
        for (int at = path.length() - 1; at >= 0 && path.charAt(at) != '/'; at--) {
            char character = path.charAt(at);
            if (character >= 0x80 || (character >= 'A' && character <= 'Z')) return false;
        }
        return true;
    }

    /** Quotes untrusted text for a message, escaping the characters that a terminal would act on. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(character -> {
            if (Character.isISOControl(character) || Character.getType(character) == Character.FORMAT) {
                quoted.append(String.format("\\u%04x", character));
            } else {
                quoted.appendCodePoint(character);
            }
        });
        return quoted.append('"').toString();
    }

    static int compare(byte[] left, int leftLength, byte[] right) {
        int at = Arrays.mismatch(left, 0, leftLength, right, 0, right.length);
        if (at < 0 || at == leftLength || at == right.length) return leftLength - right.length;
        return PathRules.rank(Byte.toUnsignedInt(left[at])) - PathRules.rank(Byte.toUnsignedInt(right[at]));
    }

    /** Says why the bytes are not a path, as a predicate such as "is absolute". */
    static Optional<String> pathProblem(byte[] path, int length) {
        Optional<String> problem = PathRules.problem(path, length);
        return problem.isPresent() ? problem : textProblem(path, length);
    }

    /** Says why the bytes are not text that a file system can store. */
    static Optional<String> textProblem(byte[] text, int length) {
        boolean isAscii = true;
        for (int at = 0; at < length; at++) {
            if (text[at] == 0) return Optional.of("contains a NUL byte");
            isAscii &= text[at] > 0;
        }
        if (isAscii || Utf8.isValid(ByteBuffer.wrap(text, 0, length), /* isWhole= */ true)) return Optional.empty();
        return Optional.of("is not valid UTF-8");
    }
}
