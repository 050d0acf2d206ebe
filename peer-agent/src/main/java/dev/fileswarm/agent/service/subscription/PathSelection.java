package dev.fileswarm.agent.service.subscription;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The patterns of {@code --include} and {@code --exclude}. A malformed one is refused with an {@link IllegalArgumentException}. */
@NullMarked
public record PathSelection(List<String> include, List<String> exclude) {
    public static final PathSelection ALL = new PathSelection(List.of(), List.of());

    private static final String NEGATION = "!";

    /** JSON may omit an empty list. */
    public PathSelection {
        include = include == null ? List.of() : List.copyOf(include);
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
        var _ = PathFilter.of(include, exclude);
    }

    public boolean hasPatterns() {
        return !include.isEmpty() || !exclude.isEmpty();
    }

    public PathFilter filter() {
        return PathFilter.of(include, exclude);
    }

    /** Returns the pattern that matches exactly this path of a tree, whatever characters it has. */
    public static String patternOf(String path) {
        return "/" + path.replaceAll("[\\\\*?\\[\\] ]", "\\\\$0");
    }

    /** The same with a path taken or left out, whatever the patterns have said of single paths in it. The root is the empty path. */
    public PathSelection with(String path, boolean isFolder, boolean isTaken) {
        if (path.isEmpty()) return isTaken ? ALL : new PathSelection(List.of(), List.of("/*"));
        String pattern = patternOf(path);
        List<String> taken = new ArrayList<>(include);
        List<String> left = new ArrayList<>(without(exclude, path));
        if (isTaken && !taken.isEmpty() && !PathFilter.of(taken, List.of()).selects(path, isFolder)) taken.add(pattern);
        if (isTaken != PathFilter.of(List.of(), left).selects(path, isFolder))
            left.add(isTaken ? NEGATION + pattern : pattern);
        return new PathSelection(taken, left);
    }

    /** The same after a move: each pattern that names the source, or a path in it, also applies at the target. */
    public PathSelection following(String from, String to) {
        return new PathSelection(following(include, from, to), following(exclude, from, to));
    }

    /** Whether a pattern of {@code --exclude} names a path, or one in it. */
    public boolean hasExclusionAt(String path) {
        return exclude.stream().anyMatch(pattern -> restAfter(path, pattern).isPresent());
    }

    /** The same without the exclusions that name the target of a folder's move, so that only those of its source apply there. */
    public PathSelection makingWay(String from, String to) {
        List<String> left = new ArrayList<>(without(exclude, to));
        boolean isNamed = new PathSelection(include, left).hasExclusionAt(to);
        if (isNamed && PathFilter.of(List.of(), exclude).selects(from, /* isFolder= */ true))
            left.add(NEGATION + patternOf(to));
        return new PathSelection(include, left);
    }

    /** The same without the patterns that begin with a path. Call it after {@link #following}, since no include means everything. */
    public PathSelection forgetting(String path) {
        return new PathSelection(without(include, path), without(exclude, path));
    }

    private static List<String> without(List<String> patterns, String path) {
        return patterns.stream()
                .filter(pattern -> isName(pattern) || restAfter(path, pattern).isEmpty())
                .toList();
    }

    private static List<String> following(List<String> patterns, String from, String to) {
        List<String> all = new ArrayList<>();
        for (String pattern : patterns) {
            all.add(pattern);
            restAfter(from, pattern)
                    .map(rest -> (pattern.startsWith(NEGATION) ? NEGATION : "") + patternOf(to) + rest)
                    .filter(moved -> !patterns.contains(moved) && !all.contains(moved))
                    .ifPresent(all::add);
        }
        return all;
    }

    /** What follows a path in a pattern that begins with it, or that is its name. Empty for any other pattern. */
    private static Optional<String> restAfter(String path, String pattern) {
        String body = pattern.replaceFirst("^!", "").replace("\\ ", " ");
        String named = patternOf(path).replace("\\ ", " ");
        String start = isName(body) ? TreePaths.name(named) : named.substring(1);
        String relative = body.replaceFirst("^\\.?/", "");
        return TreePaths.isWithin(relative, start) ? Optional.of(relative.substring(start.length())) : Optional.empty();
    }

    /** Whether a pattern matches in any folder. */
    private static boolean isName(String pattern) {
        return !pattern.replaceFirst("/$", "").contains("/");
    }
}
