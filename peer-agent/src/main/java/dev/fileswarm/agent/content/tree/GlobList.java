package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.text.NameGlob;
import dev.fileswarm.agent.base.time.Pacer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Patterns in gitignore syntax, of which the last matching one decides. A leading {@code ./} anchors a pattern too. Thread-safe.
 *
 * <p>Patterns without wildcards are looked up, so a list of many chosen files costs no more than a short one. The others are tried in turn.
 */
public final class GlobList {
    private static final int STEPS_PER_LOOKUP = 64;
    private static final Pattern LINE_FEED = Pattern.compile("\r?\n");
    private static final Pattern RETURN = Pattern.compile("\r(?!])");

    private final List<PathGlob> globs;

    /** The positions of the patterns without wildcards, by their {@linkplain PathGlob#literal text} in composed form. */
    private final Map<String, List<Integer>> literals = new HashMap<>();

    /** The positions of the other patterns. */
    private final List<Integer> wildcards = new ArrayList<>();

    private final Pacer pacer;

    /** What the list says about a path. */
    public enum Match {
        NONE,
        MATCHED,
        /** The deciding pattern starts with {@code !}. */
        NEGATED
    }

    GlobList(List<String> patterns, Pacer pacer) {
        this.pacer = pacer;
        this.globs = new ArrayList<>(patterns.size());
        for (String pattern : patterns) {
            pacer.advance((long) STEPS_PER_LOOKUP * pattern.length());
            PathGlob glob = parse(pattern);
            glob.literal()
                    .map(text -> literals.computeIfAbsent(NameGlob.composed(text), _ -> new ArrayList<>(1)))
                    .orElse(wildcards)
                    .add(globs.size());
            globs.add(glob);
        }
    }

    /**
     * Parses one pattern per element.
     *
     * @throws IllegalArgumentException naming the pattern and the reason, if one is malformed
     */
    public static GlobList of(List<String> patterns) {
        return new GlobList(patterns, new Pacer());
    }

    /** Reads the text of an ignore file, which may have comments, blank lines and trailing spaces. Throws as {@link #of}. */
    public static GlobList ofIgnoreFile(String text) {
        return of(patternsIn(text).toList());
    }

    /** Reads a {@code .gitignore}. As in Git, a line that is malformed matches nothing. */
    public static GlobList ofGitignore(String text) {
        return of(patternsIn(text).filter(PathGlob::canMatchInGit).toList());
    }

    /**
     * The lines of an ignore file. As in Git, a carriage return can belong to a pattern, such as {@code Icon[\r]}. It ends a line only
     * before a line feed, or in a file that has no line feed.
     */
    public static Stream<String> linesOf(String text) {
        Stream<String> lines = text.contains("\n") ? LINE_FEED.splitAsStream(text + "\n") : RETURN.splitAsStream(text);
        // A byte order mark is left where files were concatenated, and in the texts that releases up to 0.9.0 have
        // stored.
        return lines.map(line -> line.startsWith("\ufeff") ? line.substring(1) : line);
    }

    private static Stream<String> patternsIn(String text) {
        return linesOf(text)
                .map(GlobList::withoutTrailingSpaces)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"));
    }

    public boolean isEmpty() {
        return globs.isEmpty();
    }

    /** Matches a path, given as its names, without regard to the folders above it. */
    public Match match(List<String> names, boolean isFolder) {
        if (globs.isEmpty()) return Match.NONE;
        int last = -1;
        List<Integer> group = wildcards;
        for (List<Integer> candidates : candidatesFor(names)) {
            int found = findLast(candidates, names, glob -> glob.matches(names, isFolder, /* isExact= */ false));
            if (found <= last) continue;
            last = found;
            group = candidates;
        }
        if (last < 0) return Match.NONE;
        // Of two spellings of one pattern, the exact one decides.
        PathGlob matched = globs.get(last);
        int exact = findLast(
                group, names, glob -> glob.isSpellingOf(matched) && glob.matches(names, isFolder, /* isExact= */ true));
        return globs.get(exact < 0 ? last : exact).isNegated() ? Match.NEGATED : Match.MATCHED;
    }

    private List<List<Integer>> candidatesFor(List<String> names) {
        if (literals.isEmpty()) return List.of(wildcards);
        return List.of(wildcards, literalsOf(names.getLast()), literalsOf("/" + String.join("/", names)));
    }

    private List<Integer> literalsOf(String text) {
        pacer.advance(STEPS_PER_LOOKUP + text.length());
        return literals.getOrDefault(NameGlob.composed(text), List.of());
    }

    /** Returns the last of these positions whose pattern passes the test, or -1. */
    private int findLast(List<Integer> positions, List<String> names, Predicate<PathGlob> test) {
        for (int at = positions.size() - 1; at >= 0; at--) {
            PathGlob glob = globs.get(positions.get(at));
            pacer.advance(glob.length() + names.size() + names.getLast().length());
            if (test.test(glob)) return positions.get(at);
        }
        return -1;
    }

    /** Whether renaming a folder of this name can change what matches below it. */
    public boolean leadsThrough(String folderName) {
        return globs.stream().anyMatch(glob -> glob.leadsThrough(folderName));
    }

    /** Whether the list matches the path or a folder above it. The deepest match decides. */
    boolean covers(List<String> names, boolean isFolder) {
        for (int depth = names.size(); depth > 0; depth--) {
            Match match = match(names.subList(0, depth), isFolder || depth < names.size());
            if (match != Match.NONE) return match == Match.MATCHED;
        }
        return false;
    }

    private static PathGlob parse(String pattern) {
        try {
            return new PathGlob(pattern);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid pattern " + TreePaths.quote(pattern) + ": " + e.getMessage(), e);
        }
    }

    /** Keeps a space that a backslash escapes. */
    private static String withoutTrailingSpaces(String line) {
        int end = 0;
        for (int at = 0; at < line.length(); ) {
            char character = line.charAt(at);
            at = Math.min(line.length(), at + (character == '\\' ? 2 : 1));
            if (character != ' ') end = at;
        }
        return line.substring(0, end);
    }
}
