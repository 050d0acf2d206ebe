package dev.fileswarm.protocol.name;

import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;

/**
 * Adjacent letters, digits and their marks in a text. Indexing scans millions of names, for which regular expressions are too slow.
 *
 * @param isUnspaced whether its script has no spaces between words
 */
record LetterRun(String text, int start, boolean isUnspaced) {
    static List<LetterRun> in(String text) {
        List<LetterRun> runs = new ArrayList<>();
        for (int at = 0; at < text.length(); ) {
            int start = at;
            int first = text.codePointAt(at);
            at = after(text, at);
            if (!isLetterOrNumber(first)) continue;
            boolean isUnspaced = hasUnspacedScript(first);
            while (at < text.length() && continues(text.codePointAt(at), isUnspaced)) at = after(text, at);
            runs.add(new LetterRun(text.substring(start, at), start, isUnspaced));
        }
        return runs;
    }

    int end() {
        return start + text.length();
    }

    /** The suffixes at each change of case, and between letters and digits: in fooBar, HTTPServer, foo2 and 2foo. */
    List<String> parts() {
        List<String> parts = new ArrayList<>();
        for (int at = after(text, 0); at < text.length(); at = after(text, at)) {
            if (startsPart(at)) parts.add(text.substring(at));
        }
        return parts;
    }

    private boolean startsPart(int at) {
        int before = text.codePointBefore(at);
        int point = text.codePointAt(at);
        if (Character.isDigit(point)) return Character.isLetter(before) || isMark(before);
        if (Character.isDigit(before)) return Character.isLetter(point);
        if (!isUpper(point)) return false;
        if (!isUpper(before)) return isLower(before) || isMark(before);
        int next = after(text, at);
        return next < text.length() && isLower(text.codePointAt(next));
    }

    private static int after(String text, int at) {
        return at + Character.charCount(text.codePointAt(at));
    }

    private static boolean continues(int point, boolean isUnspaced) {
        return isLetterOrNumber(point) ? hasUnspacedScript(point) == isUnspaced : isMark(point);
    }

    /** Han, kana with its length mark, Korean (which joins compounds), and the scripts of Southeast Asia. */
    private static boolean hasUnspacedScript(int point) {
        if (point <= 0x7F) return false;
        return switch (UnicodeScript.of(point)) {
            case HAN, HIRAGANA, KATAKANA, HANGUL, THAI, LAO, KHMER, MYANMAR -> true;
            default -> point == 'ー';
        };
    }

    private static boolean isLetterOrNumber(int point) {
        return Character.isLetterOrDigit(point)
                || Character.getType(point) == Character.LETTER_NUMBER
                || Character.getType(point) == Character.OTHER_NUMBER;
    }

    private static boolean isMark(int point) {
        int type = Character.getType(point);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK;
    }

    private static boolean isUpper(int point) {
        return Character.getType(point) == Character.UPPERCASE_LETTER;
    }

    private static boolean isLower(int point) {
        return Character.getType(point) == Character.LOWERCASE_LETTER;
    }
}
