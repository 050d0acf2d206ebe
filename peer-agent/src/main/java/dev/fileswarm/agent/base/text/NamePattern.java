package dev.fileswarm.agent.base.text;

import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.NullMarked;

/** A shell-style pattern for file names. As in a shell, only a leading dot matches a hidden name. */
@NullMarked
public final class NamePattern {
    private final PathMatcher matcher;
    private final boolean matchesHidden;

    private NamePattern(String glob) {
        this.matcher = FileSystems.getDefault().getPathMatcher("glob:" + composed(glob));
        this.matchesHidden = glob.startsWith(".");
    }

    /** Returns empty if the text has no wildcard, or is not a well-formed pattern. */
    public static Optional<NamePattern> parse(String text) {
        if (text.chars().noneMatch(c -> "*?[{".indexOf(c) >= 0)) return Optional.empty();
        try {
            return Optional.of(new NamePattern(text));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    public boolean matches(String name) {
        try {
            return (matchesHidden || !name.startsWith(".")) && matcher.matches(Path.of(composed(name)));
        } catch (InvalidPathException e) {
            return false; // such a name cannot be saved either
        }
    }

    private static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }
}
