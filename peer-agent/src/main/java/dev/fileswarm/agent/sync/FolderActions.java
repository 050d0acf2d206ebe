package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.state.TableView;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a sync's actions that needs only its table and its folder. It has no thread and no clock, so the simulation's stories run it
 * too. Not thread-safe.
 */
@NullMarked
public record FolderActions(PathTable table, Replica replica, Folder folder) {
    /** Examines paths that may have changed. */
    public void look(List<String> paths) {
        if (!paths.isEmpty()) folder.forgetRules();
        if (paths.contains(RecentChanges.ALL)) replica.lookAtAll();
        else replica.look(paths);
    }

    /** No event says that a program has closed a file. */
    public void probeFiles() {
        table.waitingFor(Obstacle.OfDisk.UNFINISHED).forEach(folder::read);
        Stream.of(Obstacle.OfPlan.OPEN, Obstacle.OfPlan.FILLING).forEach(replica::retry);
    }

    /** No event says that a disk has room again, or that an ignore file was closed. */
    public void retry() {
        Stream.of(Obstacle.OfPlan.NOT_WRITABLE, Obstacle.OfPlan.NO_ROOM).forEach(replica::retry);
        folder.forgetRules();
        for (PathRow row : table.waitingFor(Obstacle.OfDisk.UNREADABLE).toList()) {
            if (row.disk().isFolder() || row.disk().identity().equals(Local.NO_IDENTITY))
                replica.look(List.of(row.path()));
            else folder.read(row);
        }
    }

    /** Plans the paths again whose obstacles may end with time, or by an answer elsewhere. */
    public void routine() {
        Stream.of(
                        Obstacle.OfPlan.NO_SOURCE,
                        Obstacle.OfDisk.UNFINISHED,
                        Obstacle.OfDisk.KEPT_BACK,
                        Obstacle.OfPlan.LEFT_OVER)
                .forEach(replica::retry);
    }

    long count(Obstacle.Reason... reasons) {
        return Stream.of(reasons).mapToLong(table::count).sum();
    }

    public TableView view(boolean isHashing) {
        TableState state = table.state();
        return new TableView(
                replica.hasWork(),
                replica.hasCaughtUp(),
                isHashing,
                table.countVacated(),
                state.sending(),
                state.hasUnsent(),
                state.isNarrowing(),
                count(
                                Obstacle.OfDisk.UNFINISHED,
                                Obstacle.OfPlan.OPEN,
                                Obstacle.OfPlan.FILLING,
                                Obstacle.OfPlan.NO_SOURCE)
                        > 0);
    }
}
