package dev.fileswarm.agent.tree;

import java.util.Iterator;
import java.util.Objects;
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

    private final Cursor before;
    private final Cursor after;

    private TreeDiff(TreeIndex before, TreeIndex after) {
        this.before = new Cursor(before);
        this.after = new Cursor(after);
    }

    /** The changes in index order. An added or removed folder is reported only if it is empty; otherwise its entries are. */
    public static Iterable<Change> between(TreeIndex before, TreeIndex after) {
        return () -> new TreeDiff(before, after);
    }

    @Override
    @Nullable
    Change read() {
        while (before.head != null || after.head != null) {
            int order = compareHeads();
            if (order == 0) {
                TreeEntry previous = before.take();
                TreeEntry entry = after.take();
                if (!new EntryPair(previous, entry).isUnchanged()) return new Change(Kind.CHANGED, entry, previous);
            } else {
                Cursor side = order < 0 ? before : after;
                TreeEntry entry = side.take();
                if (!side.isBelow(entry)) return new Change(order < 0 ? Kind.REMOVED : Kind.ADDED, entry, null);
            }
        }
        return null;
    }

    /** An exhausted side sorts last. */
    private int compareHeads() {
        if (before.head == null) return 1;
        if (after.head == null) return -1;
        return TreePaths.compare(before.head.path(), after.head.path());
    }

    /** A position in an index. */
    private static final class Cursor {
        private final Iterator<TreeEntry> rest;
        private @Nullable TreeEntry head;

        Cursor(TreeIndex index) {
            rest = index.entries().iterator();
            head = rest.hasNext() ? rest.next() : null;
        }

        TreeEntry take() {
            TreeEntry taken = Objects.requireNonNull(head);
            head = rest.hasNext() ? rest.next() : null;
            return taken;
        }

        boolean isBelow(TreeEntry folder) {
            return head != null && TreePaths.isBelow(head.path(), folder.path());
        }
    }
}
