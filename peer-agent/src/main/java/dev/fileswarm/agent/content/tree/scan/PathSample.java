package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import java.util.List;
import java.util.stream.Stream;

/** A number of paths, and the first {@value #MAX_PATHS} of them. */
public record PathSample(long count, List<String> paths) {
    public static final int MAX_PATHS = 20;
    public static final PathSample NONE = new PathSample(0, List.of());

    private static final int MAX_NAMED = 5;

    /** The first few paths, for a message. */
    public String names() {
        return Count.listed(paths.stream().map(Printable::escaped), count, MAX_NAMED);
    }

    PathSample plus(String path) {
        if (paths.size() == MAX_PATHS) return new PathSample(count + 1, paths);
        return new PathSample(
                count + 1, Stream.concat(paths.stream(), Stream.of(path)).toList());
    }
}
