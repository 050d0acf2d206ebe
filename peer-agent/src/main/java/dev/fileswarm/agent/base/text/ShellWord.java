package dev.fileswarm.agent.base.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes text as one word of a POSIX shell, for commands that the user may paste. */
@NullMarked
public final class ShellWord {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9_./:,@%+=-]+");

    private ShellWord() {}

    public static String of(Object value) {
        String word = value.toString();
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Like {@link #of}, but a word that a terminal cannot show becomes {@code $'...'}, with bytes in octal. */
    public static String printable(String word) {
        if (Printable.of(word).equals(word)) return of(word);
        StringBuilder quoted = new StringBuilder("$'");
        for (byte value : word.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = value >= ' ' && value <= '~' && value != '\'' && value != '\\';
            quoted.append(isPlain ? Character.toString(value) : "\\%03o".formatted(value));
        }
        return quoted.append('\'').toString();
    }
}
