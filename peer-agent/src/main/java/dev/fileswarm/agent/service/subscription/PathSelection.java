package dev.fileswarm.agent.service.subscription;

import dev.fileswarm.agent.content.tree.PathFilter;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The patterns of {@code --include} and {@code --exclude}. A malformed one is refused with an {@link IllegalArgumentException}. */
@NullMarked
public record PathSelection(List<String> include, List<String> exclude) {
    public static final PathSelection ALL = new PathSelection(List.of(), List.of());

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
}
