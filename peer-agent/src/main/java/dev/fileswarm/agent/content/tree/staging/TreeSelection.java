package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeId;
import java.util.List;

/** A tree, or the part of it that gitignore-style patterns select. */
public record TreeSelection(TreeId id, List<String> include, List<String> exclude) {
    public TreeSelection {
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
    }

    /** Parses the patterns; throws {@link IllegalArgumentException} if a pattern is malformed */
    public PathFilter filter() {
        return PathFilter.of(include, exclude);
    }
}
