package dev.fileswarm.protocol.name;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tokenizes names and queries. A name matches if each term of the query is a prefix of one of the name's terms.
 *
 * <p>Words are folded, so that case and accents do not matter. Scripts without spaces between words would need a
 * dictionary to find them, and dictionaries lack most proper names. Such text is indexed by its suffixes instead, which
 * lets a query match at any position. A word is also indexed by its suffixes at each change of case or between letters and
 * digits, so {@code QuarterlyReport2026} has the terms {@code report2026} and {@code 2026}. A compound is also
 * indexed without its punctuation, so {@code wi-fi} has the term {@code wifi}.
 *
 * <p>Terms contain only letters, digits and marks, so they need no quoting in a regular expression.
 *
 * <p>{@code web/kit/match.js} has the same rule. Both are tested with docs/internals/search-vectors.txt.
 */
public final class SearchTerms {
    /** Suffixes are truncated to this many code points, which keeps the index linear in the length of a name. */
    private static final int MAX_SUFFIX = 8;

    /** Bounds the terms of a name that changes case often, such as base64 text, or that joins many words. */
    private static final int MAX_WORD_PARTS = 24;

    private static final int MAX_COMPOUND_WORDS = 4;

    /** Each term may cost the tracker a query. The first terms narrow a search enough. */
    private static final int MAX_QUERY_TERMS = 32;

    /** A dash, an underscore, an apostrophe, a dot that does not start the extension, or a space before a number. */
    private static final Pattern JOINER = Pattern.compile("[\\p{Pd}_'’]|\\.(?!\\p{L}\\p{Alnum}*$)| (?=\\d)");

    /** The parts of a hash mean nothing, and would match most short queries. */
    private static final Pattern HASH = Pattern.compile("(?=\\p{XDigit}{12})[a-fA-F]*+\\d\\p{XDigit}*");

    /**
     * What people leave out when they type: accents, Hebrew and Arabic vowel points, the soft hyphen, the tatweel and the
     * zero-width joiner. Kana voicing marks and the vowel signs of Indic scripts are part of the spelling.
     */
    private static final Pattern OPTIONAL = Pattern.compile(
            "[\\p{M}&&[\\p{IsInherited}\\p{IsHebrew}\\p{IsArabic}]&&[^\\u3099\\u309A]]|[\\u00AD\\u0640\\u200D]");

    private SearchTerms() {}

    /** Returns the terms to store for a name. */
    public static List<String> ofName(String name) {
        Set<String> terms = new LinkedHashSet<>();
        addTerms(name, 1, terms);
        addParts(isAscii(name) ? name : Normalizer.normalize(name, Normalizer.Form.NFKC), terms);
        addCompounds(fold(name), terms);
        return List.copyOf(terms);
    }

    /** Returns the terms to look for, in the order of the query. */
    public static List<String> ofQuery(String query) {
        Set<String> terms = new LinkedHashSet<>();
        addTerms(query, MAX_SUFFIX, terms);
        return terms.stream().limit(MAX_QUERY_TERMS).toList();
    }

    /** Returns a test for paths that no index holds. Each term of the query must match in one of the path's names. */
    public static Predicate<String> matcher(String query) {
        List<String> wanted = ofQuery(query);
        return path -> {
            if (wanted.isEmpty()) return true;
            // Finding the terms is slow, and this rules out most paths.
            String letters = withoutJoiners(fold(path));
            if (!wanted.stream().allMatch(letters::contains)) return false;
            List<String> terms = Stream.of(path.split("/"))
                    .flatMap(name -> ofName(name).stream())
                    .toList();
            return wanted.stream().allMatch(start -> terms.stream().anyMatch(term -> term.startsWith(start)));
        };
    }

    private static String withoutJoiners(String text) {
        StringBuilder letters = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if ("_'’. ".indexOf(next) < 0 && Character.getType(next) != Character.DASH_PUNCTUATION)
                letters.append(next);
        }
        return letters.toString();
    }

    /** Adds each spaced word, and a window at every {@code step} code points of unspaced text. */
    private static void addTerms(String text, int step, Set<String> terms) {
        for (LetterRun run : LetterRun.in(fold(text))) {
            if (!run.isUnspaced()) {
                terms.add(run.text());
                continue;
            }
            int[] points = run.text().codePoints().toArray();
            for (int start = 0; start < points.length; start += step)
                terms.add(new String(points, start, Math.min(MAX_SUFFIX, points.length - start)));
        }
    }

    private static void addParts(String name, Set<String> terms) {
        int count = 0;
        for (LetterRun word : LetterRun.in(name)) {
            List<String> parts = word.parts();
            if (parts.isEmpty() || HASH.matcher(word.text()).matches()) continue;
            for (String part : parts) {
                if (count++ == MAX_WORD_PARTS) return;
                addTerms(part, 1, terms);
            }
        }
    }

    /** Adds each word together with the next few that are joined to it. */
    private static void addCompounds(String folded, Set<String> terms) {
        List<LetterRun> words = LetterRun.in(folded);
        Matcher joiner = JOINER.matcher(folded).useTransparentBounds(true).useAnchoringBounds(false);
        int count = 0;
        for (int first = 0; first < words.size() - 1 && count < MAX_WORD_PARTS; first++) {
            StringBuilder compound = new StringBuilder(words.get(first).text());
            int end = Math.min(words.size(), first + MAX_COMPOUND_WORDS);
            int next = first + 1;
            for (; next < end && areJoined(words.get(next - 1), words.get(next), joiner); next++)
                compound.append(words.get(next).text());
            if (next == first + 1) continue;
            terms.add(compound.toString());
            count++;
        }
    }

    private static boolean areJoined(LetterRun left, LetterRun right, Matcher joiner) {
        return !left.isUnspaced()
                && !right.isUnspaced()
                && joiner.region(/* start= */ left.end(), /* end= */ right.start())
                        .matches();
    }

    private static boolean isAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > 0x7F) return false;
        }
        return true;
    }

    private static String fold(String text) {
        if (isAscii(text)) return text.toLowerCase(Locale.ROOT);
        String bare = OPTIONAL.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("");
        // The round trip through upper case expands ß to ss, and maps the dotless ı to i.
        String caseless = bare.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
        StringBuilder folded = new StringBuilder();
        caseless.codePoints().forEach(point -> folded.append(plainForm(point)));
        return Normalizer.normalize(folded, Normalizer.Form.NFC);
    }

    /** Maps the variants that Unicode does not decompose. */
    private static String plainForm(int point) {
        if (Character.isDigit(point)) return Integer.toString(Character.digit(point, 10));
        if (point >= 'ァ' && point <= 'ヶ') return Character.toString(point - 'ァ' + 'ぁ');
        return switch (point) {
            case 'æ' -> "ae";
            case 'œ' -> "oe";
            case 'þ' -> "th";
            case 'đ', 'ð' -> "d";
            case 'ħ' -> "h";
            case 'ł' -> "l";
            case 'ø' -> "o";
            case 'ς' -> "σ";
            case 'ى', 'ی' -> "ي";
            case 'ک' -> "ك";
            default -> Character.toString(point);
        };
    }
}
