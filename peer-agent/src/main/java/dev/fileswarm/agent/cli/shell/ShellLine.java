package dev.fileswarm.agent.cli.shell;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A typed line, cut into words at blanks.
 *
 * <p>Quotes hold a word together where they begin it and are closed before a blank or the end; any other quote is an ordinary
 * character, so that text needs none. A backslash takes a blank, a quote or another backslash as it is, outside of quotes and
 * in double ones. Every line can be cut: there are no errors. Words that commands print for a system shell, with
 * {@code '\''} or as {@code $'...'}, mean the same here.
 */
public final class ShellLine {
    /** On Windows it escapes nothing, so that a path can be typed as it is. */
    private static final boolean IS_BACKSLASH_A_SEPARATOR = File.separatorChar == '\\';

    private static final String INNER_APOSTROPHE = "'\\''";
    private static final Pattern OCTAL_WORD =
            Pattern.compile("\\$'((?:[ -~&&[^'\\\\]]|\\\\[0-3][0-7]{2})*+)'(?=\\s|$)");

    private final String text;
    private final List<Word> words;

    /**
     * A word.
     *
     * @param text without its quotes
     * @param start where it begins in the line, its quote included
     * @param end behind its last character
     * @param hasOpenQuote whether a quote begins it that is not closed
     */
    record Word(String text, int start, int end, boolean hasOpenQuote) {}

    private ShellLine(String text, List<Word> words) {
        this.text = text;
        this.words = words;
    }

    public static ShellLine of(String text) {
        List<Word> words = new ArrayList<>();
        int at = 0;
        while (true) {
            while (at < text.length() && isBlank(text.charAt(at))) at++;
            if (at == text.length()) return new ShellLine(text, words);
            Word word = quoted(text, at);
            if (word == null) word = octal(text, at);
            if (word == null) word = plain(text, at);
            words.add(word);
            at = word.end;
        }
    }

    /** The line that has these words. */
    public static ShellLine ofWords(List<String> words) {
        return of(words.stream().map(ShellLine::quote).collect(Collectors.joining(" ")));
    }

    public boolean isEmpty() {
        return words.isEmpty();
    }

    public int size() {
        return words.size();
    }

    /** The words without their quotes. */
    public List<String> words() {
        return words.stream().map(Word::text).toList();
    }

    public String word(int index) {
        return words.get(index).text;
    }

    boolean isQuoted(int index) {
        return isQuote(text.charAt(words.get(index).start));
    }

    /** The words from the index on, without their quotes. */
    public List<String> wordsFrom(int index) {
        return words().subList(Math.min(index, size()), size());
    }

    /** The line as it was typed from the word at the index on; empty where there is none. */
    public String rest(int index) {
        return index < size() ? text.substring(words.get(index).start).strip() : "";
    }

    /** The line from its first quote on that begins a word and is not closed; empty where there is none. */
    String unclosed() {
        return words.stream()
                .filter(Word::hasOpenQuote)
                .findFirst()
                .map(word -> text.substring(word.start).strip())
                .orElse("");
    }

    /** The line without its first word. */
    ShellLine withoutFirst() {
        return of(rest(1));
    }

    List<Word> parts() {
        return words;
    }

    private static Word plain(String text, int start) {
        StringBuilder word = new StringBuilder();
        int at = start;
        while (at < text.length() && !isBlank(text.charAt(at))) {
            if (isEscape(text, at)) at++;
            word.append(text.charAt(at++));
        }
        return new Word(word.toString(), start, at, isQuote(text.charAt(start)));
    }

    /** A word in quotes; null where none begins here. */
    private static Word quoted(String text, int start) {
        char quote = text.charAt(start);
        if (!isQuote(quote)) return null;
        StringBuilder word = new StringBuilder();
        for (int at = start + 1; at < text.length(); at++) {
            char c = text.charAt(at);
            if (quote == '\'' && text.startsWith(INNER_APOSTROPHE, at)) {
                at += INNER_APOSTROPHE.length() - 1;
            } else if (c == quote) {
                boolean isEnd = at + 1 == text.length() || isBlank(text.charAt(at + 1));
                if (isEnd) return new Word(word.toString(), start, at + 1, false);
            } else if (quote == '"' && isEscape(text, at)) {
                c = text.charAt(++at);
            }
            word.append(c);
        }
        return null;
    }

    /** A word like {@code $'a\011b'}; null if none begins here. */
    private static Word octal(String text, int start) {
        Matcher match = OCTAL_WORD.matcher(text).region(start, text.length());
        if (!match.lookingAt()) return null;
        byte[] bytes = match.group(1).translateEscapes().getBytes(StandardCharsets.ISO_8859_1);
        return new Word(new String(bytes, StandardCharsets.UTF_8), start, match.end(), false);
    }

    private static boolean isEscape(String text, int at) {
        if (text.charAt(at) != '\\' || at + 1 == text.length() || IS_BACKSLASH_A_SEPARATOR) return false;
        char next = text.charAt(at + 1);
        return next == '\\' || isQuote(next) || isBlank(next);
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'';
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\n' || c == '\r';
    }

    /** A word as it must be typed to come out as it is. */
    static String quote(String word) {
        boolean isPlain =
                !word.isEmpty() && word.chars().noneMatch(c -> isBlank((char) c) || c == '\\' || isQuote((char) c));
        if (isPlain) return word;
        if (IS_BACKSLASH_A_SEPARATOR) return "'" + word.replace("'", INNER_APOSTROPHE) + "'";
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
