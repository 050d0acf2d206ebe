package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Row;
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
    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}+");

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

    /** Whether a path contains every word, ignoring case and accents. */
    boolean matches(String path) {
        String folded = fold(path);
        for (String word : words) {
            if (!folded.contains(word)) return false;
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

    private static String fold(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80) {
                return ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                        .replaceAll("")
                        .toUpperCase(Locale.ROOT);
            }
        }
        return text.toUpperCase(Locale.ROOT);
    }
}
