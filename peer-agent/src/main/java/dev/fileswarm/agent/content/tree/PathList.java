package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.model.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A number of paths, and the first {@value #MAX_PATHS} of them, for messages that should name every file. */
public record PathList(long count, List<String> paths) {
    public static final int MAX_PATHS = 1000;

    public static final PathList NONE = new PathList(0, List.of());

    /** The paths to name in a message that reports no loss. */
    public static final int MAX_NOTED = 50;

    /** Quotes the paths. */
    public String names() {
        return names(MAX_PATHS);
    }

    public String names(int limit) {
        return Count.listed(paths.stream().map(TreePaths::quote), count, limit);
    }

    public PathList plus(PathList more) {
        return new PathList(
                count + more.count,
                Stream.concat(paths.stream(), more.paths.stream())
                        .limit(MAX_PATHS)
                        .toList());
    }

    /** Not thread-safe. */
    public static final class Builder {
        private final List<String> paths = new ArrayList<>();
        private long count;

        public void add(String path) {
            if (count++ < MAX_PATHS) paths.add(path);
        }

        public PathList build() {
            return new PathList(count, List.copyOf(paths));
        }
    }
}
