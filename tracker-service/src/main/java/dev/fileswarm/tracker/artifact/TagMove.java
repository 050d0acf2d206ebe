package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Map;
import java.util.Objects;

/** A signed move of a tag to the version {@code number}. */
public record TagMove(String name, long number, long counter, Map<String, String> attributes, String signature) {
    static final String LATEST = "latest";
    static final String NAME_PATTERN = "(?!v[0-9]+$)[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
    static final String NAME_RULE =
            "must have 1 to 64 letters, digits, '.', '_' or '-', start with a letter or digit, and not look like a version (v7)";

    public TagMove {
        attributes = Objects.requireNonNullElse(attributes, Map.of());
    }

    static void requireValidName(String name) {
        if (!name.matches(NAME_PATTERN)) throw ProblemException.invalid("tag", NAME_RULE);
    }

    boolean isLatest() {
        return name.equals(LATEST);
    }
}
