package dev.fileswarm.agent.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Breaks text into lines at spaces. Anything that a user may copy stays on one line, even if that line is too long: a word such
 * as a path or link, a quotation, and a {@code fileswarm} command up to the end of its clause. In wrapped text, a command ends its line.
 */
public final class WordWrap {
    private static final String COMMAND = "\\S*(?<!\\w)fileswarm (?:'[^']*+'|[^;\"])++\\S*";
    private static final String QUOTATION = "\\(?\"[^\"]*+\"\\S*";
    private static final Pattern UNBREAKABLE = Pattern.compile("( *)(" + COMMAND + "|" + QUOTATION + "|\\S+)");

    private WordWrap() {}

    /** The lines of the text. Its own line breaks are kept. */
    public static List<String> lines(String text, int cells) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.split("\n", -1)) {
            if (TextWidth.of(paragraph) <= cells) lines.add(paragraph);
            else wrap(paragraph, cells, lines);
        }
        return lines;
    }

    /** The text wrapped to {@code columns}, to follow a prefix of {@code indent} cells on its first line. */
    public static String hanging(String text, int indent, int columns) {
        return String.join("\n" + " ".repeat(indent), lines(text, columns - indent));
    }

    private static void wrap(String paragraph, int cells, List<String> lines) {
        String line = "";
        for (Matcher word = UNBREAKABLE.matcher(paragraph); word.find(); ) {
            String longer = line + word.group();
            boolean followsCommand = line.endsWith(";") && line.contains("fileswarm ");
            if (line.isEmpty() || (!followsCommand && TextWidth.of(longer) <= cells)) {
                line = longer;
            } else {
                lines.add(line);
                line = word.group(2);
            }
        }
        lines.add(line);
    }
}
