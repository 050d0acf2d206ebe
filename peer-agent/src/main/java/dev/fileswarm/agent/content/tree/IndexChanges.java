package dev.fileswarm.agent.content.tree;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Compares two indexes as bytes, and makes objects only of the entries that differ. */
final class IndexChanges extends Lookahead<EntryPair> {
    private final IndexReader former;
    private final IndexReader next;
    private boolean hasFormer;
    private boolean hasNext;

    /** Of the current entries; those that are not the later one have been dealt with. */
    private int order;

    IndexChanges(IndexReader former, IndexReader next) {
        this.former = former;
        this.next = next;
    }

    @Override
    @Nullable
    EntryPair read() throws IOException {
        do {
            if (order <= 0) hasFormer = former.next();
            if (order >= 0) hasNext = next.next();
            if (!hasFormer && !hasNext) return null;
            order = !hasFormer ? 1 : !hasNext ? -1 : former.comparePathTo(next);
        } while (order == 0 && former.hasContentOf(next));
        return new EntryPair(order <= 0 ? former.entry() : null, order >= 0 ? next.entry() : null);
    }
}
