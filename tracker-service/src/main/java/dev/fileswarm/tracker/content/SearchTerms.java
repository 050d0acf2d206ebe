package dev.fileswarm.tracker.content;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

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
 */
@NullMarked
final class SearchTerms {
    /** Suffixes are truncated to this many code points, which keeps the index linear in the length of a name. */
    private static final int MAX_SUFFIX = 8;

    /** Bounds the terms of a name that changes case often, such as base64 text, or that joins many words. */
    private static final int MAX_WORD_PARTS = 24;

    /** Han, kana with its length mark, Korean (which joins compounds), and the scripts of Southeast Asia. */
    private static final String UNSPACED =
            "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}ー\\p{IsHangul}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}";

    // Both classes settle ASCII first, because looking up a character's script is slow.
    private static final String UNSPACED_LETTER = "[\\P{ASCII}&&[\\p{L}\\p{N}]&&[" + UNSPACED + "]]";
    private static final String SPACED_LETTER = "[\\p{Alnum}[\\p{L}\\p{N}&&[^" + UNSPACED + "]]]";
    private static final String SPACED_WORD = SPACED_LETTER + "[" + SPACED_LETTER + "\\p{M}]*+";
    private static final Pattern RUN =
            Pattern.compile("(?<unspaced>" + UNSPACED_LETTER + "[" + UNSPACED_LETTER + "\\p{M}]*)|" + SPACED_WORD);
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}\\p{M}]*");
    private static final Pattern UNFOLDED_WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    /** The positions in fooBar, HTTPServer, foo2 and 2foo. */
    private static final Pattern PART_START =
            Pattern.compile("(?<=[\\p{Ll}\\p{M}])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})"
                    + "|(?<=[\\p{L}\\p{M}])(?=\\p{Nd})|(?<=\\p{Nd})(?=\\p{L})");

    /** A dash, an underscore, an apostrophe, a dot that does not start the extension, or a space before a number. */
    private static final String JOINER = "(?:[\\p{Pd}_'’]|\\.(?!\\p{L}\\p{Alnum}*$)| (?=\\d))";

    /** A word, and up to three more that are joined to it. These are in a lookahead, so each starts a match of its own. */
    private static final Pattern COMPOUND =
            Pattern.compile(SPACED_WORD + "(?=(?<rest>(?:" + JOINER + SPACED_WORD + "){0,3}))");

    private static final Pattern PUNCTUATION = Pattern.compile("[\\p{P} ]");

    /** The parts of a hash mean nothing, and would match most short queries. */
    private static final Pattern HASH = Pattern.compile("(?=.*\\d)\\p{XDigit}{12,}");

    /**
     * What people leave out when they type: accents, Hebrew and Arabic vowel points, the soft hyphen, the tatweel and the
     * zero-width joiner. Kana voicing marks and the vowel signs of Indic scripts are part of the spelling.
     */
    private static final Pattern OPTIONAL = Pattern.compile(
            "[\\p{M}&&[\\p{IsInherited}\\p{IsHebrew}\\p{IsArabic}]&&[^\\u3099\\u309A]]|[\\u00AD\\u0640\\u200D]");

    private SearchTerms() {}

    /** Returns the terms to store for a name. */
    static List<String> ofName(String name) {
        String composed = Normalizer.normalize(name, Normalizer.Form.NFKC);
        // Older trackers on the same store look for unfolded words.
        String unfolded = composed.toLowerCase(Locale.ROOT);
        Set<String> terms = new LinkedHashSet<>(UNFOLDED_WORD
                .matcher(unfolded)
                .results()
                .map(MatchResult::group)
                .toList());
        if (!isAscii(name)) addTerms(name, 1, terms);
        RUN.matcher(composed)
                .results()
                .map(MatchResult::group)
                .filter(word -> !HASH.matcher(word).matches())
                .flatMap(word -> PART_START.matcher(word).results().map(part -> word.substring(part.start())))
                .limit(MAX_WORD_PARTS)
                .forEach(suffix -> addTerms(suffix, 1, terms));
        addCompounds(name, terms);
        return List.copyOf(terms);
    }

    /** Returns the terms to look for, in the order of the query. */
    static List<String> ofQuery(String query) {
        Set<String> terms = new LinkedHashSet<>();
        addTerms(query, MAX_SUFFIX, terms);
        return List.copyOf(terms);
    }

    /** Counts the distinct words that spaces and punctuation separate. */
    static long countWords(String text) {
        return WORD.matcher(fold(text))
                .results()
                .map(MatchResult::group)
                .distinct()
                .count();
    }

    /** Adds each spaced word, and a window at every {@code step} code points of unspaced text. */
    private static void addTerms(String text, int step, Set<String> terms) {
        for (MatchResult run : RUN.matcher(fold(text)).results().toList()) {
            if (run.group("unspaced") == null) {
                terms.add(run.group());
                continue;
            }
            int[] points = run.group().codePoints().toArray();
            for (int start = 0; start < points.length; start += step)
                terms.add(new String(points, start, Math.min(MAX_SUFFIX, points.length - start)));
        }
    }

    private static void addCompounds(String name, Set<String> terms) {
        COMPOUND.matcher(fold(name))
                .results()
                .filter(word -> !word.group("rest").isEmpty())
                .limit(MAX_WORD_PARTS)
                .map(word ->
                        word.group() + PUNCTUATION.matcher(word.group("rest")).replaceAll(""))
                .forEach(terms::add);
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(unit -> unit <= 0x7F);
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
