package dev.fileswarm.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The arguments of a program that {@code fileswarm.cmd} has started.
 *
 * <p>Java's launcher for Windows turns each character outside the system's code page into {@code ?}, and then expands that as a wildcard.
 * The batch file therefore passes its arguments in a variable, quoted as Microsoft's C runtime reads them.
 */
public final class WindowsArguments {
    public static final String VARIABLE = "FILESWARM_ARGUMENTS";

    /** Other systems print a link in single quotes, which {@code cmd.exe} passes on. */
    private static final Pattern QUOTED_LINK = Pattern.compile("'(https?://[^']*)'");

    private WindowsArguments() {}

    /** The variable counts only for a program without arguments of its own, since its children inherit it. */
    public static List<String> of(String[] given, Map<String, String> environment) {
        if (given.length > 0) return List.of(given);
        return split(environment.getOrDefault(VARIABLE, "")).stream()
                .map(word -> QUOTED_LINK.matcher(word).matches() ? word.substring(1, word.length() - 1) : word)
                .toList();
    }

    /** Unlike the C runtime, this takes a quote that would otherwise stay open as the end of a path, as in {@code "C:\My Files\"}. */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = null;
        boolean isQuoted = false;
        for (int at = 0; at < line.length(); at++) {
            char next = line.charAt(at);
            if (!isQuoted && (next == ' ' || next == '\t')) {
                if (word != null) words.add(word.toString());
                word = null;
                continue;
            }
            if (word == null) word = new StringBuilder();
            if (next != '"') {
                word.append(next);
                continue;
            }
            int backslashes = 0;
            while (backslashes < at && line.charAt(at - 1 - backslashes) == '\\') backslashes++;
            if (isQuoted && backslashes == 1 && endsPath(line, at)) {
                isQuoted = false;
                continue;
            }
            word.setLength(word.length() - Math.ceilDiv(backslashes, 2));
            if (backslashes % 2 == 1) word.append('"');
            else if (isQuoted && line.startsWith("\"", at + 1)) word.append(line.charAt(++at));
            else isQuoted = !isQuoted;
        }
        if (word != null) words.add(word.toString());
        return words;
    }

    private static boolean endsPath(String line, int quote) {
        String rest = line.substring(quote + 1);
        return (rest.isEmpty() || rest.startsWith(" "))
                && rest.chars().filter(next -> next == '"').count() % 2 == 0;
    }

    /** The line that {@link #split} turns into these words. */
    public static String join(List<String> words) {
        return words.stream()
                .map(word -> '"' + word.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(" "));
    }
}
