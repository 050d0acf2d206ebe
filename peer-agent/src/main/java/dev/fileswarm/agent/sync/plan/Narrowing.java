package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives up the paths outside a member's selection that another member has. No version records that, and the paths stay in the tag. */
@NullMarked
record Narrowing(PathTable table, Folder folder) {
    private static final int MAX_BATCH = 5_000;

    /**
     * Returns whether no such file is left.
     *
     * @param kept a version of the table's chain, which a member that keeps the whole folder has
     */
    boolean run(long kept) throws IOException, InterruptedException {
        Iterator<List<PathRow>> batches = outside()
                .filter(row ->
                        !row.head().isFolder() && row.isSettled() && row.head().version() <= kept)
                .gather(Gatherers.windowFixed(MAX_BATCH))
                .iterator();
        while (batches.hasNext()) release(batches.next());

        Set<String> emptied = new HashSet<>();
        List<PathRow> folders = new ArrayList<>();
        for (PathRow row : outside()
                .filter(row -> row.head().isFolder() && row.isSettled())
                .toList()
                .reversed()) {
            if (table.children(row.path())
                    .anyMatch(inner ->
                            (inner.disk().exists() || inner.base().exists()) && !emptied.contains(inner.path())))
                continue;
            emptied.add(row.path());
            folders.add(row);
        }
        if (!folders.isEmpty()) release(folders);
        return outside().allMatch(row -> row.head().isFolder());
    }

    private Stream<PathRow> outside() {
        return table.below("").filter(row -> row.head().exists() && row.disk().exists() && !table.selects(row));
    }

    /** The bases go first, so that no crash makes a removal look like the user's deletion. */
    private void release(List<PathRow> rows) throws IOException, InterruptedException {
        rows.forEach(row -> table.put(row.with(Base.NONE)));
        table.commit(/* isDurable= */ true);
        Iterator<Folder.Outcome> outcomes = folder.release(rows.stream()
                        .map(row -> new Folder.Placement(row, null))
                        .toList())
                .iterator();
        for (PathRow row : rows) {
            if (outcomes.next() instanceof Folder.Outcome.Done) {
                table.put(row.with(Base.NONE).with(Local.ABSENT));
                table.park(row.path(), Obstacle.OfPlan.UNSELECTED.alone());
            } else {
                table.put(row.with(Local.UNSEEN));
            }
        }
        table.commit(/* isDurable= */ false);
    }
}
