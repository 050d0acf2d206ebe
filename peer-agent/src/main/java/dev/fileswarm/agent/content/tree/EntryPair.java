package dev.fileswarm.agent.content.tree;

import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The entries that two trees have under one path. At least one of them exists.
 *
 * @param former null if the path was added
 * @param next null if the path was removed
 */
public record EntryPair(
        @Nullable TreeEntry former, @Nullable TreeEntry next) {
    /** Pairs two sequences that are in index order, as they are read. */
    public static Iterable<EntryPair> of(Iterable<? extends TreeEntry> former, Iterable<? extends TreeEntry> next) {
        return () -> new Merge(former.iterator(), next.iterator());
    }

    /** Either entry, preferably the next. */
    public TreeEntry any() {
        return next != null ? next : Objects.requireNonNull(former);
    }

    /** Whether neither tree has a file or a link there. */
    public boolean isOnlyFolder() {
        return (former == null || former instanceof TreeEntry.Folder)
                && (next == null || next instanceof TreeEntry.Folder);
    }

    /** Whether both trees have the same folder, link or file there, wherever it lies in their bodies. */
    public boolean isUnchanged() {
        if (former instanceof TreeEntry.File before && next instanceof TreeEntry.File after) {
            return before.content().equals(after.content()) && before.isExecutable() == after.isExecutable();
        }
        return Objects.equals(former, next);
    }

    private static final class Merge extends Lookahead<EntryPair> {
        private final Iterator<? extends TreeEntry> formers;
        private final Iterator<? extends TreeEntry> nexts;
        private @Nullable TreeEntry former;
        private @Nullable TreeEntry next;

        Merge(Iterator<? extends TreeEntry> formers, Iterator<? extends TreeEntry> nexts) {
            this.formers = formers;
            this.nexts = nexts;
        }

        @Override
        @Nullable
        EntryPair read() {
            if (former == null && formers.hasNext()) former = formers.next();
            if (next == null && nexts.hasNext()) next = nexts.next();
            if (former == null && next == null) return null;
            int order = former == null ? 1 : next == null ? -1 : TreePaths.compare(former.path(), next.path());
            EntryPair pair = new EntryPair(order <= 0 ? former : null, order >= 0 ? next : null);
            if (order <= 0) former = null;
            if (order >= 0) next = null;
            return pair;
        }
    }
}
