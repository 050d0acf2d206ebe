package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.PathFilter;
import java.util.List;

/** What the patterns of a download select below a path of a version, which is empty for its root. */
public record Part(KnownVersion version, String path, List<String> include, List<String> exclude) {
    static Part whole(KnownVersion version) {
        return new Part(version, "", List.of(), List.of());
    }

    public boolean coversAll() {
        return path.isEmpty() && hasNoPatterns();
    }

    private boolean hasNoPatterns() {
        return include.isEmpty() && exclude.isEmpty();
    }

    /** Whether this part certainly replaces another in its folder. */
    boolean covers(Part other) {
        return hasNoPatterns() || (include.equals(other.include) && exclude.equals(other.exclude));
    }

    PathFilter filter() {
        return PathFilter.of(include, exclude);
    }
}
