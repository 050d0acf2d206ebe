package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.content.tree.PathFilter;
import java.util.List;

/** The paths of a version that the patterns of a download select. */
public record Part(KnownVersion version, List<String> include, List<String> exclude) {
    public static Part whole(KnownVersion version) {
        return new Part(version, List.of(), List.of());
    }

    boolean coversAll() {
        return include.isEmpty() && exclude.isEmpty();
    }

    /** Whether this part certainly has all paths of another. */
    boolean covers(Part other) {
        return coversAll() || (include.equals(other.include) && exclude.equals(other.exclude));
    }

    PathFilter filter() {
        return PathFilter.of(include, exclude);
    }
}
