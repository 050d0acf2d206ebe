package dev.fileswarm.agent.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;

/** Measures and shortens sanitized text in terminal cells, without splitting a grapheme cluster. */
public final class TextWidth {
    private static final String ELLIPSIS = "…";
    private static final int FIRST_COMBINING_MARK = 0x300;
    private static final Pattern GRAPHEME = Pattern.compile("\\X");

    private TextWidth() {}

    public static int of(String text) {
        if (text.chars().allMatch(c -> c < FIRST_COMBINING_MARK)) return text.length();
        return graphemes(text).stream().mapToInt(TextWidth::ofGrapheme).sum();
    }

    /** Shortens the text to at most {@code cells} by replacing its end with an ellipsis. */
    public static String truncate(String text, int cells) {
        if (of(text) <= cells) return text;
        return cells < 1 ? "" : String.join("", leading(graphemes(text), cells - 1)) + ELLIPSIS;
    }

    /** Shortens the text to at most {@code cells} by replacing its middle, which keeps a file's extension visible. */
    public static String abbreviate(String text, int cells) {
        if (of(text) <= cells) return text;
        if (cells < 1) return "";
        List<String> graphemes = graphemes(text);
        int tailCells = (cells - 1) / 2;
        return String.join("", leading(graphemes, cells - 1 - tailCells))
                + ELLIPSIS
                + String.join("", leading(graphemes.reversed(), tailCells).reversed());
    }

    /** Splits the text into pieces of at most {@code cells}, regardless of words. */
    public static List<String> split(String text, int cells) {
        List<String> pieces = new ArrayList<>();
        List<String> rest = graphemes(text);
        while (!rest.isEmpty()) {
            int count = Math.max(1, leading(rest, cells).size());
            pieces.add(String.join("", rest.subList(0, count)));
            rest = rest.subList(count, rest.size());
        }
        return pieces;
    }

    private static List<String> leading(List<String> graphemes, int cells) {
        int count = 0;
        int used = 0;
        for (String grapheme : graphemes) {
            used += ofGrapheme(grapheme);
            if (used > cells) break;
            count++;
        }
        return graphemes.subList(0, count);
    }

    private static List<String> graphemes(String text) {
        List<String> graphemes = new ArrayList<>();
        for (Matcher matcher = GRAPHEME.matcher(text); matcher.find(); ) graphemes.add(matcher.group());
        return graphemes;
    }

    /** Some terminals draw an emoji sequence as one glyph and others draw its parts. The larger width fits in both. */
    private static int ofGrapheme(String grapheme) {
        int parts = grapheme.codePoints()
                .map(point -> Math.max(0, WCWidth.wcwidth(point)))
                .sum();
        return Math.max(parts, WCWidth.wcwidthForGraphemeCluster(grapheme, 0));
    }
}
