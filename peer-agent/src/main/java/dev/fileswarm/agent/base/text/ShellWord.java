package dev.fileswarm.agent.base.text;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes text as one word of this system's shell, for commands that the user may paste. */
@NullMarked
public final class ShellWord {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9_./:,@%+=-]+");

    private static final boolean IS_FOR_WINDOWS = File.separatorChar == '\\';
    private static final Pattern NEEDS_NO_QUOTES_ON_WINDOWS =
            Pattern.compile("[A-Za-z0-9_./:\\\\+=-][A-Za-z0-9_./:\\\\@+=-]*");
    private static final Pattern POWERSHELL_SYNTAX = Pattern.compile("[`\u201c-\u201e]|\\$(?![\\\\ .]|\\z)");

    private ShellWord() {}

    public static String of(Object value) {
        return IS_FOR_WINDOWS ? forWindows(value.toString()) : forPosix(value);
    }

    /** For text that other machines parse, which must not depend on this system. */
    public static String forPosix(Object value) {
        String word = value.toString();
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Like {@link #of}, but a word that a terminal cannot show becomes {@code $'...'}, with bytes in octal. */
    public static String printable(String word) {
        if (IS_FOR_WINDOWS || Printable.of(word).equals(word)) return of(Printable.of(word));
        StringBuilder quoted = new StringBuilder("$'");
        for (byte value : word.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = value >= ' ' && value <= '~' && value != '\'' && value != '\\';
            quoted.append(isPlain ? Character.toString(value) : "\\%03o".formatted(value));
        }
        return quoted.append('\'').toString();
    }

    /** Both {@code cmd.exe} and PowerShell take double quotes. What PowerShell would still interpret is escaped for it, so that it cannot run. */
    static String forWindows(String word) {
        if (NEEDS_NO_QUOTES_ON_WINDOWS.matcher(word).matches()) return word;
        return '"'
                + POWERSHELL_SYNTAX
                        .matcher(word)
                        .replaceAll("`$0")
                        .replaceAll("(\\\\+)(?=\"|\\z)", "$1$1")
                        .replace("\"", "\"\"")
                + '"';
    }
}
