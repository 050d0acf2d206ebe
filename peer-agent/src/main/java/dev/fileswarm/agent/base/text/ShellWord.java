package dev.fileswarm.agent.base.text;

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
}
