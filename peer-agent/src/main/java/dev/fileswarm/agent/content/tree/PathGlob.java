package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.text.NameGlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** One pattern in gitignore syntax. */
final class PathGlob {
    private static final NameGlob ANY_NAME = new NameGlob("*");

    /** Stands for {@code **} among the parts. */
    private static final NameGlob ANY_DEPTH = new NameGlob("**");

    private final boolean isNegated;
    private final boolean isFolderOnly;
    private final boolean isAnchored;
    private final String composed;
    private final List<NameGlob> parts = new ArrayList<>();

    /** @throws IllegalArgumentException with the reason, if the pattern is malformed */
    PathGlob(String pattern) {
        isNegated = pattern.startsWith("!");
        isFolderOnly = pattern.endsWith("/");
        String glob = pattern.substring(isNegated ? 1 : 0, pattern.length() - (isFolderOnly ? 1 : 0));
        isAnchored = glob.contains("/");
        composed = NameGlob.composed(glob);
        for (String part : NameGlob.split(glob)) {
            if (part.isEmpty() || part.equals(".")) continue;
            boolean isAnyDepth = part.length() > 1 && part.chars().allMatch(character -> character == '*');
            parts.add(isAnyDepth ? ANY_DEPTH : new NameGlob(part));
        }
        if (parts.isEmpty()) throw new IllegalArgumentException("it names nothing; use * for everything");
        // A trailing "/**" matches everything inside a folder, but not the folder itself.
        if (ANY_DEPTH.equals(parts.getLast())) parts.add(ANY_NAME);
    }

    /** Git passes over a malformed pattern, and over one with an empty name or {@code .} in it. */
    static boolean canMatchInGit(String pattern) {
        try {
            var _ = new PathGlob(pattern);
            return NameGlob.split(pattern.replaceAll("\\A!?/?|/\\z", "")).stream()
                    .noneMatch(part -> part.isEmpty() || part.equals("."));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** For a pattern without wildcards, the only name that it matches, or the only path with a slash before it. */
    Optional<String> literal() {
        if (parts.stream().anyMatch(part -> part.literal().isEmpty())) return Optional.empty();
        return Optional.of(parts.stream()
                .map(part -> part.literal().orElseThrow())
                .collect(Collectors.joining("/", isAnchored ? "/" : "", "")));
    }

    /** About how many characters a match compares, beside those of the name. */
    int length() {
        return composed.length();
    }

    boolean isSpellingOf(PathGlob other) {
        return composed.equals(other.composed);
    }

    /** Whether a match can depend on a folder of this name above the path. */
    boolean leadsThrough(String folderName) {
        return parts.subList(0, parts.size() - 1).stream()
                .anyMatch(part -> !ANY_DEPTH.equals(part) && part.matches(folderName, /* isExact= */ false));
    }

    boolean isNegated() {
        return isNegated;
    }

    /** Whether the pattern matches the path itself. Backtracks only to the latest {@code **}. */
    boolean matches(List<String> names, boolean isFolder, boolean isExact) {
        if ((isFolderOnly && !isFolder) || !parts.getLast().matches(names.getLast(), isExact)) return false;
        if (!isAnchored) return true;
        int part = 0;
        int partAfterGap = -1;
        int gapEnd = 0;
        for (int name = 0; name < names.size(); ) {
            if (part < parts.size() && ANY_DEPTH.equals(parts.get(part))) {
                partAfterGap = ++part;
                gapEnd = name;
            } else if (part < parts.size() && parts.get(part).matches(names.get(name), isExact)) {
                part++;
                name++;
            } else if (partAfterGap >= 0) {
                part = partAfterGap;
                name = ++gapEnd;
            } else {
                return false;
            }
        }
        return part == parts.size();
    }
}
