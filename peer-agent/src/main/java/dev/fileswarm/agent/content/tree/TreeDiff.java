package dev.fileswarm.agent.content.tree;

import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Compares two trees in one pass over both indexes, in constant memory. */
public final class TreeDiff extends Lookahead<TreeDiff.Change> {
    /** How a path differs. */
    public enum Kind {
        ADDED,
        CHANGED,
        REMOVED
    }

    /**
     * A path that differs.
     *
     * @param entry the entry in the new tree, or in the old one if it was removed
     * @param previous the entry in the old tree if it was changed; otherwise null
     */
    public record Change(
            Kind kind, TreeEntry entry, @Nullable TreeEntry previous) {}

    private final Iterator<EntryPair> pairs;
    private @Nullable EntryPair following;

    private TreeDiff(TreeIndex before, TreeIndex after) {
        pairs = after.changesSince(before).iterator();
        following = pairs.hasNext() ? pairs.next() : null;
    }

    /** The changes in index order. An added or removed folder is reported only if it is empty; otherwise its entries are. */
    public static Iterable<Change> between(TreeIndex before, TreeIndex after) {
        return () -> new TreeDiff(before, after);
    }

    @Override
    @Nullable
    Change read() {
        while (following != null) {
            EntryPair pair = following;
            following = pairs.hasNext() ? pairs.next() : null;
            TreeEntry entry = pair.any();
            if (pair.former() != null && pair.next() != null) return new Change(Kind.CHANGED, entry, pair.former());
            boolean hasEntries =
                    following != null && TreePaths.isBelow(following.any().path(), entry.path());
            if (!hasEntries) return new Change(pair.next() == null ? Kind.REMOVED : Kind.ADDED, entry, null);
        }
        return null;
    }
}
