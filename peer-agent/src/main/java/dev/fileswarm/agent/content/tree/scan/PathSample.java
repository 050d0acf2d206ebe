package dev.fileswarm.agent.content.tree.scan;

import java.util.List;
import java.util.stream.Stream;

/** A number of paths, and the first {@value #MAX_PATHS} of them. */
public record PathSample(long count, List<String> paths) {
    public static final int MAX_PATHS = 20;
    public static final PathSample NONE = new PathSample(0, List.of());

    PathSample plus(String path) {
        if (paths.size() == MAX_PATHS) return new PathSample(count + 1, paths);
        return new PathSample(
                count + 1, Stream.concat(paths.stream(), Stream.of(path)).toList());
    }
}
