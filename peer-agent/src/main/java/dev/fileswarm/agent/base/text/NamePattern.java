package dev.fileswarm.agent.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A shell-style pattern for file names: a {@link NameGlob} that may have groups such as <code>{a,b}</code>. As in a shell, only a leading dot matches a hidden name. */
@NullMarked
public final class NamePattern {
    /** Each group multiplies the globs that a name is compared with. */
    private static final int MAX_GLOBS = 1_024;

    private final List<NameGlob> globs;
    private final boolean matchesHidden;

    private NamePattern(String pattern) {
        this.globs =
                expand(NameGlob.composed(pattern)).stream().map(NameGlob::new).toList();
        this.matchesHidden = pattern.startsWith(".");
    }

    /** Returns empty if the text has no wildcard, is not a well-formed pattern, or has too many alternatives. */
    public static Optional<NamePattern> parse(String text) {
        if (text.chars().noneMatch(c -> "*?[{".indexOf(c) >= 0)) return Optional.empty();
        try {
            return Optional.of(new NamePattern(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public boolean matches(String name) {
        String composed = NameGlob.composed(name);
        return (matchesHidden || !name.startsWith("."))
                && globs.stream().anyMatch(glob -> glob.matches(composed, /* isExact= */ true));
    }

    /** About how many characters a match of this name compares. */
    public long stepsFor(String name) {
        return (long) globs.size() * name.length();
    }

    /** Returns a glob for each choice of one alternative from every group. */
    private static List<String> expand(String pattern) {
        List<String> heads = List.of("");
        int start = 0;
        for (int open = find("{", pattern, start); open >= 0; open = find("{", pattern, start)) {
            String prefix = pattern.substring(start, open);
            List<String> longer = new ArrayList<>();
            start = open + 1;
            do {
                int end = find("{,}", pattern, start);
                if (end < 0 || pattern.charAt(end) == '{') throw new IllegalArgumentException("a group is not closed");
                for (String head : heads) longer.add(head + prefix + pattern.substring(start, end));
                if (longer.size() > MAX_GLOBS) throw new IllegalArgumentException("too many alternatives");
                start = end + 1;
            } while (pattern.charAt(start - 1) == ',');
            heads = longer;
        }
        String tail = pattern.substring(start);
        return heads.stream().map(head -> head + tail).toList();
    }

    /** The position of the first of these characters that is neither escaped nor in brackets, or -1. */
    private static int find(String characters, String pattern, int start) {
        for (int at = start; at < pattern.length(); ) {
            char character = pattern.charAt(at);
            if (characters.indexOf(character) >= 0) return at;
            at = character == '[' ? NameGlob.endOfBrackets(pattern, at) : at + (character == '\\' ? 2 : 1);
        }
        return -1;
    }
}
