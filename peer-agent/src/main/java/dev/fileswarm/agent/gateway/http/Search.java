package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.protocol.name.FileExtension;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One search for names. Not thread-safe. */
final class Search {
    static final int MAX_MATCHES = 500;

    private static final int MAX_WORDS = 16;
    private static final Pattern SPACES = Pattern.compile("(?U)\\s+");

    /** Unicode's block of combining diacritical marks. */
    private static final char FIRST_ACCENT = 0x300;

    private static final char LAST_ACCENT = 0x36f;

    private final String query;
    private final List<String> words;
    private boolean isComplete = true;

    Search(String query) throws Refusal {
        this.query = query;
        this.words = SPACES.splitAsStream(fold(query)).toList();
        if (words.size() > MAX_WORDS) throw new Refusal(400, "a search takes at most " + MAX_WORDS + " words", "");
    }

    String query() {
        return query;
    }

    /** Whether a path contains every word, ignoring case and accents. A word like {@code *.pdf} matches the extension. */
    boolean matches(String path) {
        String folded = fold(path);
        for (String word : words) {
            if (!folded.contains(word) && !(word.startsWith("*.") && FileExtension.matches(word.substring(2), folded)))
                return false;
        }
        return true;
    }

    /** Records that there may be further matches. */
    void markIncomplete() {
        isComplete = false;
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Keeps the first matches, and reads no further. Those with all words in their own name come first. */
    Stream<Row> select(Stream<Row> found) {
        List<Row> matches = found.limit(MAX_MATCHES + 1).toList();
        if (matches.size() > MAX_MATCHES) markIncomplete();
        return matches.stream()
                .limit(MAX_MATCHES)
                .sorted(Comparator.comparing(row -> !matches(TreePaths.name(row.path()))));
    }

    /** Drops case and accents. It runs for each path of a tree, so it uses no regular expression. */
    private static String fold(String text) {
        char[] chars = Normalizer.normalize(text, Normalizer.Form.NFKD).toCharArray();
        int length = 0;
        for (char next : chars) {
            if (next < FIRST_ACCENT || next > LAST_ACCENT) chars[length++] = next;
        }
        return new String(chars, 0, length).toUpperCase(Locale.ROOT);
    }
}
