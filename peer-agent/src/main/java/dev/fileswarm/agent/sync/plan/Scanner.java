package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Brings the table's view of the disk up to date. An obstacle hides what is below it, and that is never taken as deleted. */
@NullMarked
record Scanner(PathTable table, Folder folder) {
    /** How often a folder is listed in which the user goes on renaming. */
    private static final int MAX_LISTINGS = 8;

    /**
     * Examines a path. A folder is listed if it is new to the table.
     *
     * @param isDeep whether to list every folder
     * @return the folder at or above the path that was listed, with all below it
     */
    Optional<String> look(String path, boolean isDeep) {
        PathRow row = table.above(path).stream()
                .filter(above -> !above.disk().isOpenFolder() || !find(above).equals(above.disk()))
                .findFirst()
                .orElseGet(() -> table.get(path));
        boolean isListed = examine(row, isDeep);
        // A disk that ignores case has answered for the former spelling of a renamed path too.
        if (!row.disk().exists() && table.get(row.path()).disk().exists())
            table.namesakesOf(row.path()).toList().stream()
                    .filter(other -> other.disk().exists())
                    .forEach(other -> look(other.path(), /* isDeep= */ false));
        return isListed ? Optional.of(row.path()) : Optional.empty();
    }

    /** Examines several paths, and those in a new folder only once. */
    void look(Collection<String> paths) {
        Set<String> listed = new HashSet<>();
        for (String path : paths) {
            if (Stream.iterate(path, above -> !above.isEmpty(), TreePaths::parent)
                    .anyMatch(listed::contains)) continue;
            Local former = table.get(path).disk();
            look(path, /* isDeep= */ false).ifPresent(listed::add);
            // The row of an ignored file does not show that the file has changed.
            if (ScanOptions.isIgnoreFile(TreePaths.name(path))
                    && (former.isBlockedBy(Obstacle.OfDisk.IGNORED)
                            || !former.equals(table.get(path).disk()))) lookAgainAt(TreePaths.parent(path));
        }
    }

    /** Examines all paths in a folder whose rules have changed. */
    private void lookAgainAt(String path) {
        try {
            if (path.isEmpty()) lookAtAll();
            else look(path, /* isDeep= */ true);
        } catch (IOException e) {
            // The next step fails on a folder that cannot be read, and a round applies the rules to each row anyway.
        }
    }

    /**
     * Looks for the new names of vacated paths, in some folders and among the pending events. It leaves any other file to its event,
     * since that file's own former name may not be known as vacated yet.
     */
    void lookForMoved(Collection<String> parents) {
        Set<String> tried = new HashSet<>();
        boolean isWhole = parents.isEmpty();
        for (int count = 0; count < MAX_LISTINGS && !isWhole; count++) {
            List<String> paths = new ArrayList<>();
            for (String parent : parents) {
                try {
                    folder.list(parent).forEach(name -> paths.add(TreePaths.child(parent, name)));
                } catch (IOException e) {
                    if (!parent.isEmpty()) look(parent, /* isDeep= */ true);
                }
            }
            paths.addAll(folder.pendingPaths());
            isWhole = true;
            for (String path : paths) isWhole &= !tried.add(path) || lookIfMoved(path);
        }
    }

    /** Returns false if the path is gone again. */
    private boolean lookIfMoved(String path) {
        PathRow row = table.get(path);
        if (row.disk().exists() && !row.disk().isOpenFolder() && !row.disk().isBlockedBy(Obstacle.OfDisk.UNSEEN))
            return true;
        if (table.isReachable(path)) {
            Local found = find(row);
            boolean isOther = found.isBlockedBy(Obstacle.OfDisk.UNREAD)
                    && table.sourcesOf(row.with(found)).findAny().isEmpty();
            if (!found.exists() || isOther || found.equals(row.disk())) return found.exists();
        }
        look(path, /* isDeep= */ false);
        return table.get(path).disk().exists();
    }

    /** Finds the new paths in a folder and in those below it. An ignored file can get a guard only once it has a row. */
    void lookForArrivalsBelow(String path) {
        if (!path.isEmpty() && !table.get(path).disk().isOpenFolder()) return;
        folder.forgetRules(); // the event for a new pattern may be late too
        lookForArrivals(path);
        table.below(path).filter(row -> row.disk().isOpenFolder()).forEach(row -> lookForArrivals(row.path()));
    }

    /** The event for a new path may be late. */
    private void lookForArrivals(String parent) {
        try {
            for (String name : folder.list(parent)) {
                String path = TreePaths.child(parent, name);
                if (!table.get(path).disk().exists()) look(path, /* isDeep= */ false);
            }
        } catch (IOException e) {
            if (!parent.isEmpty()) look(parent, /* isDeep= */ true);
        }
    }

    void lookAtAll() throws IOException {
        examineChildren("", folder.list(""), /* isDeep= */ true);
    }

    /** Says what is at a path. */
    private Local find(PathRow row) {
        return new Mounts(table, folder).judge(row, findByRules(row));
    }

    /** The folder leaves out only new paths, and a line leaves out a synced one too. */
    private Local findByRules(PathRow row) {
        Local found = folder.examine(row);
        if (!found.exists() || !row.isTracked()) return found;
        try {
            return isListed(row) ? row.disk().ignored(Obstacle.LISTED, found.isFolder(), found.identity()) : found;
        } catch (IOException e) {
            return Local.blocked(obstacleOf(e), found.isFolder(), Local.NO_IDENTITY);
        }
    }

    /** Whether a line names a row's entry. An ignore file goes on travelling as long as its folder does, so that it can be corrected. */
    boolean isListed(PathRow row) throws IOException {
        String parent = TreePaths.parent(row.path());
        if (ScanOptions.isIgnoreFile(TreePaths.name(row.path())))
            return !parent.isEmpty() && folder.isListed(parent, /* isFolder= */ true);
        Revision entry = row.head().exists() ? row.head() : row.base().revision();
        return folder.isListed(
                row.path(), entry.exists() ? entry.isFolder() : row.disk().isFolder());
    }

    /** Whether a line names a row's entry, or may do so in an ignore file that cannot be used. */
    boolean mayBeListed(PathRow row) {
        try {
            return isListed(row);
        } catch (IOException e) {
            return true;
        }
    }

    static Obstacle obstacleOf(IOException unusableRules) {
        return Obstacle.OfDisk.UNREADABLE.with(String.valueOf(unusableRules.getMessage()));
    }

    /** Returns whether it has listed a folder. */
    private boolean examine(PathRow known, boolean isDeep) {
        Local found = find(known);
        PathRow row = found.exists() && isIgnoredButForItsHead(known) ? known.guarded(true) : known;
        if (!found.isOpenFolder() || (!isDeep && found.equals(row.disk()))) {
            observe(row, found);
            return false;
        }
        try {
            Collection<String> names = folder.list(row.path());
            // The new rows inherit the guard, which the folder itself may lose.
            table.put(row.with(found));
            examineChildren(row.path(), names, /* isDeep= */ true);
            observe(table.get(row.path()), found);
        } catch (IOException e) {
            observe(row, Local.blocked(Obstacle.OfDisk.UNREADABLE.alone(), /* isFolder= */ true, found.identity()));
        }
        return true;
    }

    /** A colleague may publish the name of an ignored file before the event for that file has come. Unreadable rules may ignore any. */
    private boolean isIgnoredButForItsHead(PathRow row) {
        boolean isNew = !row.disk().exists() || row.disk().isBlockedBy(Obstacle.OfDisk.UNSEEN);
        if (!isNew || !row.head().exists() || row.base().exists()) return false;
        Local untracked = folder.examine(PathRow.empty(row.path()).guarded(true));
        return untracked.isBlockedBy(Obstacle.OfDisk.IGNORED) || untracked.isBlockedBy(Obstacle.OfDisk.UNREADABLE);
    }

    private void examineChildren(String path, Collection<String> names, boolean isDeep) {
        Set<String> present = new HashSet<>(names);
        boolean isGuarded = table.get(path).isGuarded();
        table.children(path)
                .filter(row -> !present.contains(TreePaths.name(row.path())))
                .forEach(row -> observe(row, Local.ABSENT));
        for (String name : names) {
            PathRow row = table.get(TreePaths.child(path, name));
            examine(isGuarded && !row.disk().exists() ? row.guarded(true) : row, isDeep);
        }
    }

    void observe(PathRow row, Local seen) {
        Mounts mounts = new Mounts(table, folder);
        Local found = seen.exists() ? seen : mounts.judge(row, seen);
        if (found.isBlockedBy(Obstacle.OfDisk.DISK_CHANGED) && !found.equals(row.disk()))
            mounts.forgetBelow(row.path());
        set(row, found);
        boolean isIgnored = found.isBlockedBy(Obstacle.OfDisk.IGNORED);
        if (found.isOpenFolder() || (found.obstacle() != null && !isIgnored)) return;
        if (!isIgnored && mounts.hasPointBelow(row.path())) {
            table.children(row.path()).forEach(inner -> observe(inner, Local.ABSENT));
            return;
        }
        table.below(row.path()).forEach(inner -> {
            Local disk = inner.disk();
            if (!isIgnored || !inner.isTracked()) set(inner, Local.ABSENT);
            else if (found.isListed() && disk.exists())
                set(inner, disk.ignored(Obstacle.LISTED, disk.isFolder(), disk.identity()));
        });
    }

    /**
     * A file that a line names has a guard, which stays when the line goes. An ignored file that has vanished keeps a guard until the next
     * planning, since it may have been moved with its folder.
     */
    private void set(PathRow row, Local found) {
        boolean hasVanished = row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED)
                && (!found.exists() || table.isBelowDisplaced(row.path()));
        boolean isGuarded =
                found.isBlockedBy(Obstacle.OfDisk.IGNORED) ? found.isListed() : row.isGuarded() || hasVanished;
        table.put(table.agreed(row.with(found).guarded(isGuarded)));
        table.commitIfLarge();
    }

    /** Call this before the sync changes a path. A colleague's patterns must not publish what this machine's user has kept local. */
    void aboutToChange(String path) {
        if (!ScanOptions.isIgnoreFile(TreePaths.name(path))) return;
        lookForArrivalsBelow(TreePaths.parent(path));
        List<PathRow> ignored = table.below(TreePaths.parent(path))
                .filter(row -> row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED))
                .toList();
        ignored.forEach(row -> table.put(row.with(Local.UNSEEN).guarded(true)));
        if (!ignored.isEmpty()) table.commit(/* isDurable= */ true);
    }
}
