package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses the names of groups and sites. */
@NullMarked
public final class Labels {
    public static final String RULE =
            "use 1 to 32 letters, digits, \".\", \"_\" or \"-\", starting with a letter or digit";

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");

    private Labels() {}

    /** Accepts {@code @gpu} too, as other commands write a group. */
    public static String group(String text) {
        return parse("group", text.startsWith("@") ? text.substring(1) : text);
    }

    public static String site(String text) {
        return parse("site", text);
    }

    /** The label in lower case; empty if the text is none. */
    public static Optional<String> tryParse(String text) {
        return FORM.matcher(text).matches() ? Optional.of(text.toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    private static String parse(String kind, String text) {
        return tryParse(text)
                .orElseThrow(
                        () -> CommandFailure.usage("invalid " + kind + " \"" + Printable.escaped(text) + "\"", RULE));
    }
}
