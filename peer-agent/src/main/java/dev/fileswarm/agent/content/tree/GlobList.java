package dev.fileswarm.agent.content.tree;

import java.util.List;

/** Patterns in gitignore syntax, of which the last matching one decides. A leading {@code ./} anchors a pattern too. Immutable. */
public final class GlobList {
    private final List<PathGlob> globs;

    /** What the list says about a path. */
    public enum Match {
        NONE,
        MATCHED,
        /** The deciding pattern starts with {@code !}. */
        NEGATED
    }

    private GlobList(List<PathGlob> globs) {
        this.globs = globs;
    }

    /**
     * Parses one pattern per element.
     *
     * @throws IllegalArgumentException naming the pattern and the reason, if one is malformed
     */
    public static GlobList of(List<String> patterns) {
        return new GlobList(patterns.stream().map(GlobList::parse).toList());
    }

    /** Reads the text of an ignore file, which may have comments, blank lines and trailing spaces. Throws as {@link #of}. */
    public static GlobList ofIgnoreFile(String text) {
        String withoutByteOrderMark = text.startsWith("\ufeff") ? text.substring(1) : text;
        return of(withoutByteOrderMark
                .lines()
                .map(GlobList::withoutTrailingSpaces)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList());
    }

    public boolean isEmpty() {
        return globs.isEmpty();
    }

    /** Matches a path, given as its names, without regard to the folders above it. */
    public Match match(List<String> names, boolean isFolder) {
        for (int at = globs.size() - 1; at >= 0; at--) {
            PathGlob glob = globs.get(at);
            if (!glob.matches(names, isFolder, /* isExact= */ false)) continue;
            // Of two spellings of one pattern, the exact one decides.
            PathGlob deciding = globs.reversed().stream()
                    .filter(other -> other.isSpellingOf(glob) && other.matches(names, isFolder, /* isExact= */ true))
                    .findFirst()
                    .orElse(glob);
            return deciding.isNegated() ? Match.NEGATED : Match.MATCHED;
        }
        return Match.NONE;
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
