package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.content.tree.PathList;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an update has done to the files that were there.
 *
 * @param former the version or the path in it that history has them under; null if there is no such one
 * @param discarded the content ids of the first edits that history has kept, by path
 * @param notKept those that history has no room for; empty if it is switched off
 * @param setAside the new names of the user's conflicting files
 */
public record Superseded(
        @Nullable String former,
        PathList replaced,
        PathList removed,
        Map<String, String> discarded,
        PathList notKept,
        PathList setAside) {
    /** What this step and a later one have done together. */
    public Superseded plus(Superseded later) {
        Map<String, String> edits = new TreeMap<>(discarded);
        edits.putAll(later.discarded);
        return new Superseded(
                former == null ? later.former : former,
                replaced.plus(later.replaced),
                removed.plus(later.removed),
                edits,
                notKept.plus(later.notKept),
                setAside.plus(later.setAside));
    }
}
