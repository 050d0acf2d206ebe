package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.List;

/**
 * How the folder of a version differs from the version, in index order. Added files and recompiled bytecode do not count.
 *
 * @param edited the entries in whose place there is something else, which is the user's
 */
public record Changes(List<TreeEntry> missing, List<TreeEntry> edited) {
    static final Changes NONE = new Changes(List.of(), List.of());

    private static final int MAX_NAMED = 3;

    public boolean isEmpty() {
        return missing.isEmpty() && edited.isEmpty();
    }

    /** Such as {@code "a", "b", "c" and 2 more}. */
    public static String name(List<TreeEntry> entries) {
        return Count.listed(entries.stream().map(entry -> TreePaths.quote(entry.path())), entries.size(), MAX_NAMED);
    }
}
