package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.name.SearchTerms;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a file as its owner gives it, one step of a path. Agents hold to the same: docs/internals/file-name-vectors.txt.
 *
 * <p>A backslash is a letter like any other, as it is where most files come from; an agent on Windows, where it divides
 * paths, writes no file of such a name.
 */
public record FileName(String text) {
    public static final int MAX_BYTES = 255;

    /** Marks that turn the direction of text, so that "gpj.exe" can read as "exe.jpg" (Unicode TR 36). */
    private static final Pattern TURNING = Pattern.compile("[\\u202A-\\u202E\\u2066-\\u2069]");

    /** What ends a line in some program or other. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029]");

    /** A character that a person would see by itself: no space, joiner or mark, nor one of the letters that fill a place. */
    private static final Pattern SEEN = Pattern.compile("[^\\p{Z}\\p{C}\\p{M}\\s\\u115F\\u1160\\u2800\\u3164\\uFFA0]");

    public FileName {
        problem(text).ifPresent(what -> {
            throw new IllegalArgumentException(what);
        });
    }

    /** Why this cannot be a file's name, after the words "the name"; empty when it can. */
    public static Optional<String> problem(String text) {
        CharsetEncoder utf8 = StandardCharsets.UTF_8.newEncoder();
        if (text.isEmpty()) return Optional.of("must not be empty");
        if (text.equals(".") || text.equals("..")) return Optional.of("must not be . or ..");
        if (text.indexOf('/') >= 0) return Optional.of("must be a file name without \"/\"");
        if (CONTROL.matcher(text).find()) return Optional.of("must not contain control characters");
        if (!utf8.canEncode(text)) return Optional.of("must be valid Unicode");
        if (TURNING.matcher(text).find()) return Optional.of("must not contain bidirectional control characters");
        if (!SEEN.matcher(text).find()) return Optional.of("must contain a visible character");
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES)
            return Optional.of("must be at most " + MAX_BYTES + " bytes in UTF-8");
        return Optional.empty();
    }

    /** What lists are sorted by. */
    String key() {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the terms under which a search finds this name. */
    public static List<String> words(String text) {
        return SearchTerms.ofName(text);
    }
}
