package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the paths below a mount point wait if its disk has come, has gone or is another, so that a file is deleted only if its disk is there.
 * The mount point gets an obstacle, which hides all below it. That ends when the disk is as the table has recorded it, or when the user accepts
 * the change.
 */
@NullMarked
public record Mounts(PathTable table, Folder folder) {
    /** Stands for the disk at a mount point of which only the path was recorded. */
    private static final String ANY_DISK = "";

    /** How a mount point differs from the table. Its name is the detail of the obstacle. */
    public enum Change {
        CAME,
        WENT,
        REPLACED
    }

    private Map<String, String> disks() {
        return table.state().folder().disks();
    }

    /** Records the mount points that an earlier version has kept outside the table. */
    void takeOver() {
        if (table.state().folder().knowsDisks()) return;
        List<String> points = folder.formerMountPoints().stream()
                .filter(point -> !disks().containsKey(point))
                .toList();
        points.forEach(point -> record(point, ANY_DISK));
        if (!points.isEmpty()) table.commit(/* isDurable= */ true);
    }

    /** Call this after a scan of the whole folder. */
    void knowAll() {
        table.update(state -> state.with(state.folder().mounting(disks(), /* areAll= */ true)));
    }

    /** Returns what was found at a path, or an obstacle if that is a mount point which has changed. */
    Local judge(PathRow row, Local found) {
        if (found.isBlockedBy(Obstacle.OfDisk.IGNORED) || found.isBlockedBy(Obstacle.OfDisk.UNREADABLE)) return found;
        String known = disks().get(row.path());
        String disk = found.exists() ? folder.diskAt(row.path(), found.isFolder()) : null;
        if (Objects.equals(known, disk)) return found;
        boolean isHarmless = disk == null
                ? !found.exists() && !row.base().exists()
                : ANY_DISK.equals(known) || (known == null && isFirstSight(row, found));
        if (isHarmless) {
            record(row.path(), disk);
            return found;
        }
        Change change = known == null ? Change.CAME : disk == null ? Change.WENT : Change.REPLACED;
        return Local.blocked(
                Obstacle.OfDisk.DISK_CHANGED.with(change.name()),
                found.isFolder() || row.base().revision().isFolder(),
                Local.NO_IDENTITY);
    }

    /** The first scan takes the disks as they are, unless one hides what the table has seen there. */
    private boolean isFirstSight(PathRow row, Local found) {
        FileIdentity former = row.base().identity();
        return !table.state().folder().knowsDisks()
                && (former.equals(Local.NO_IDENTITY)
                        || former.inode() == found.identity().inode());
    }

    /** Call this when a mount point has got its obstacle. What a look has found below it just before may be from the other disk. */
    void forgetBelow(String point) {
        table.below(point)
                .filter(row ->
                        !row.isSettled() && (row.disk().exists() || row.base().exists()))
                .forEach(row -> table.put(row.with(Local.UNSEEN)));
    }

    boolean hides(String path) {
        return table.above(path).stream().anyMatch(above -> above.disk().isBlockedBy(Obstacle.OfDisk.DISK_CHANGED));
    }

    boolean hasPointBelow(String path) {
        return disks().keySet().stream().anyMatch(point -> TreePaths.isBelow(point, path));
    }

    /** Returns the paths at which a disk may have come or gone. No event reports that. */
    Collection<String> findPoints() {
        Set<String> points = new TreeSet<>(TreePaths::compare);
        points.addAll(folder.mountPoints());
        points.addAll(disks().keySet());
        table.waitingFor(Obstacle.OfDisk.DISK_CHANGED).forEach(row -> points.add(row.path()));
        disks().forEach((point, disk) -> {
            // A mount moves with a folder above it.
            if (folder.examine(table.get(point)).exists()) return;
            points.stream()
                    .filter(other ->
                            !disks().containsKey(other) && disk.equals(folder.diskAt(other, /* isFolder= */ true)))
                    .findFirst()
                    .ifPresent(other -> follow(point, other));
        });
        return points;
    }

    /** Call this when the bases at and below a path move. The files of a disk that is away are then still not taken as deleted. */
    void follow(String from, String to) {
        disks().forEach((point, disk) -> {
            if (!TreePaths.isWithin(point, from)) return;
            record(point, null);
            record(to + point.substring(from.length()), disk);
        });
    }

    /** Takes what is at a mount point now as the right disk. */
    void accept(String point) {
        Local found = folder.examine(table.get(point));
        record(point, found.exists() ? folder.diskAt(point, found.isFolder()) : null);
    }

    private void record(String point, @Nullable String disk) {
        Map<String, String> next = new HashMap<>(disks());
        next.compute(point, (_, _) -> disk);
        table.update(
                state -> state.with(state.folder().mounting(next, state.folder().knowsDisks())));
    }
}
