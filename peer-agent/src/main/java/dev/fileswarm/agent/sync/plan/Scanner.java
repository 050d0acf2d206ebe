package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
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
                .filter(above ->
                        !above.disk().isOpenFolder() || !folder.examine(above).equals(above.disk()))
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
            look(path, /* isDeep= */ false).ifPresent(listed::add);
        }
    }

    /**
     * Looks in some folders for the new names of vacated paths. It leaves any other file to its event, since that file's own former
     * name may not be known as vacated yet.
     */
    void lookForMoved(Collection<String> parents) {
        for (String parent : parents) {
            try {
                boolean isWhole = false;
                for (int tries = 0; tries < MAX_LISTINGS && !isWhole; tries++) {
                    isWhole = true;
                    for (String name : folder.list(parent)) isWhole &= lookIfMoved(TreePaths.child(parent, name));
                }
            } catch (IOException e) {
                if (!parent.isEmpty()) look(parent, /* isDeep= */ true);
            }
        }
    }

    /** Returns false if the path is gone again. */
    private boolean lookIfMoved(String path) {
        PathRow row = table.get(path);
        if (row.disk().exists() && !row.disk().isOpenFolder() && !row.disk().isBlockedBy(Obstacle.Reason.UNSEEN))
            return true;
        Local found = folder.examine(row);
        boolean isOther = found.isBlockedBy(Obstacle.Reason.UNREAD)
                && table.sourcesOf(row.with(found)).findAny().isEmpty();
        if (!found.exists() || isOther || found.equals(row.disk())) return found.exists();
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

    /** Returns whether it has listed a folder. */
    private boolean examine(PathRow known, boolean isDeep) {
        Local found = folder.examine(known);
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
            observe(row, Local.blocked(Obstacle.Reason.UNREADABLE.alone(), /* isFolder= */ true, found.identity()));
        }
        return true;
    }

    /** A colleague may publish the name of an ignored file before the event for that file has come. Unreadable rules may ignore any. */
    private boolean isIgnoredButForItsHead(PathRow row) {
        boolean isNew = !row.disk().exists() || row.disk().isBlockedBy(Obstacle.Reason.UNSEEN);
        if (!isNew || !row.head().exists() || row.base().exists()) return false;
        Local untracked = folder.examine(PathRow.empty(row.path()).guarded(true));
        return untracked.isBlockedBy(Obstacle.Reason.IGNORED) || untracked.isBlockedBy(Obstacle.Reason.UNREADABLE);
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

    void observe(PathRow row, Local found) {
        set(row, found);
        boolean isIgnored = found.isBlockedBy(Obstacle.Reason.IGNORED);
        if (found.isOpenFolder() || (found.obstacle() != null && !isIgnored)) return;
        table.below(row.path())
                .filter(inner -> !isIgnored || !inner.isTracked())
                .forEach(inner -> set(inner, Local.ABSENT));
    }

    /** An ignored file that has vanished keeps a guard until the next planning, since it may have been moved with its folder. */
    private void set(PathRow row, Local found) {
        boolean hasVanished = row.disk().isBlockedBy(Obstacle.Reason.IGNORED)
                && (!found.exists() || table.isBelowDisplaced(row.path()));
        boolean isGuarded = !found.isBlockedBy(Obstacle.Reason.IGNORED) && (row.isGuarded() || hasVanished);
        table.put(table.agreed(row.with(found).guarded(isGuarded)));
        table.commitIfLarge();
    }

    /** Call this before the sync changes a path. A colleague's patterns must not publish what this machine's user has kept local. */
    void aboutToChange(String path) {
        if (!TreePaths.name(path).equals(ScanOptions.IGNORE_FILE)) return;
        lookForArrivalsBelow(TreePaths.parent(path));
        table.below(TreePaths.parent(path))
                .filter(row -> row.disk().isBlockedBy(Obstacle.Reason.IGNORED))
                .forEach(row -> table.put(row.with(Local.UNSEEN).guarded(true)));
        table.commit(/* isDurable= */ true);
    }
}
