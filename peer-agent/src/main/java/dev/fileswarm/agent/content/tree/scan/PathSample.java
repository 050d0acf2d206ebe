package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A number of paths, and the first of them: {@value #MAX_PATHS} for a message, and {@value #MAX_REVIEWED} for a review. */
public record PathSample(long count, List<String> paths) {
    public static final int MAX_PATHS = 20;
    static final int MAX_REVIEWED = 1_000;
    public static final PathSample NONE = new PathSample(0, List.of());

    private static final int MAX_NAMED = 5;

    /** The first few paths, for a message. */
    public String names() {
        return Count.listed(paths.stream().map(Printable::escaped), count, MAX_NAMED);
    }

    /** Adds a path that a review judges. */
    public PathSample with(String path) {
        return plus(path, MAX_REVIEWED);
    }

    /** Keeps the paths that pass a test, and those that are only counted. */
    public PathSample filter(Predicate<String> test) {
        List<String> kept = paths.stream().filter(test).toList();
        return new PathSample(count - paths.size() + kept.size(), kept);
    }

    PathSample plus(String path) {
        return plus(path, MAX_PATHS);
    }

    private PathSample plus(String path, int limit) {
        if (paths.size() == limit) return new PathSample(count + 1, paths);
        return new PathSample(
                count + 1, Stream.concat(paths.stream(), Stream.of(path)).toList());
    }
}
