package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The bounds of a signed record's optional fields. {@link Strategy} adds the rules for those of a tag move. */
final class Attributes {
    static final String RULE = "at most 8 entries, each with a key of 1 to 32 characters from a-z, 0-9 and '-' that"
            + " starts with a letter, and a value of at most 256 characters without control characters";

    static final int MAX_ENTRIES = 8;

    private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    private static final Pattern VALUE = Pattern.compile("[^\\p{Cc}\\p{Cs}]{0,256}");

    private Attributes() {}

    /** Returns the attributes of a request, or an empty map if it has none. */
    static Map<String, String> requireValid(String field, @Nullable Map<String, String> attributes) {
        if (attributes == null) return Map.of();
        if (attributes.size() > MAX_ENTRIES || !attributes.entrySet().stream().allMatch(Attributes::isValid)) {
            throw ProblemException.invalid(field, "must have " + RULE);
        }
        return Map.copyOf(attributes);
    }

    private static boolean isValid(Map.Entry<String, String> entry) {
        return KEY.matcher(entry.getKey()).matches()
                && entry.getValue() != null
                && VALUE.matcher(entry.getValue()).matches();
    }
}
