package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.swarm.serve.ChangeEvents;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.FolderAudit;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** Learns which paths of a synced folder may have changed: from the file system's events, and from audits in case an event was lost. */
final class FolderWatch implements AutoCloseable {
    private final Path root;
    private final SyncSession.Host host;
    private final SyncTiming timing;
    private final RecentChanges changes;
    private final StoredTable file;
    private final PathTable table;
    private final DiskFolder disk;
    private final WorkBudget.Job audits;
    private final ChangeEvents events;
    private Set<String> mountPoints;
    private volatile boolean isClosed;

    /** The events of one folder come in a row, and the rules judge them all alike. An outdated value only lets needless events through. */
    private volatile String lastWatchedFolder = "";

    FolderWatch(
            Path root,
            SyncSession.Host host,
            SyncTiming timing,
            RecentChanges changes,
            StoredTable file,
            PathTable table,
            DiskFolder disk,
            WorkBudget.Job audits) {
        this.root = root;
        this.host = host;
        this.timing = timing;
        this.changes = changes;
        this.file = file;
        this.table = table;
        this.disk = disk;
        this.audits = audits;
        this.mountPoints = Set.copyOf(disk.mountPoints());
        this.events = new ChangeEvents(this::touched, () -> host.tell(Event.News.EVENTS_LOST));
    }

    /** Starts the events, or starts them afresh if the folder or its rules have changed. Returns whether events may have been missed. */
    boolean follow() throws IOException {
        // An ignore file that is being saved may be missing for a moment.
        return changes.isEmpty() && events.follow(root, this::isUnwatched);
    }

    /** A disk that has been mounted has no events until {@link #follow} starts them afresh. Returns whether that is due. */
    boolean noteMounts() {
        Set<String> former = mountPoints;
        mountPoints = Set.copyOf(disk.mountPoints());
        if (mountPoints.equals(former)) return false;
        events.renew();
        return true;
    }

    /** Why the operating system cannot watch the folder; null if it can. */
    @Nullable
    String failure() {
        return events.failure();
    }

    private void touched(Path location) {
        String path =
                location.equals(root) ? RecentChanges.ALL : PathNames.current().treePath(root, location);
        if (path.startsWith(OwnFiles.SYNC_PREFIX)) return;
        try {
            FileStatus found = FileStatus.ifExists(location);
            if (changes.isOwn(path, found)) return;
            if (found == null) noteAbsence(path);
            else if (found.kind() != FileStatus.Kind.FOLDER) changes.add(path, System.nanoTime());
            else changes.addFolder(path, found.identity().inode(), System.nanoTime());
        } catch (IOException unreadable) {
            changes.add(path, System.nanoTime());
        }
        host.tell(Event.News.PATH_TOUCHED);
    }

    private void noteAbsence(String path) {
        PathRow row = file.ask(() -> table.get(path)).orElse(null);
        if (row != null && !row.isTracked()) changes.add(path, System.nanoTime());
        else if (row == null || !row.disk().isFolder()) changes.addVanished(path, System.nanoTime());
        else changes.addVanishedFolder(path, row.disk().identity().inode(), System.nanoTime());
    }

    private boolean isUnwatched(Path location) {
        if (location.equals(root)) return false;
        String path = PathNames.current().treePath(root, location);
        if (path.startsWith(OwnFiles.SYNC_PREFIX)) return true;
        String folder = TreePaths.parent(path);
        if (!folder.equals(lastWatchedFolder) && disk.isUnwatched(path, this::isTracked)) return true;
        lastWatchedFolder = folder;
        return false;
    }

    private boolean isTracked(String path) {
        return file.ask(() -> table.get(path).isTracked()).orElse(true);
    }

    /** Compares the whole folder with the table on a thread of its own, on which the listener gets the paths that differ. */
    void audit(BiConsumer<List<String>, Event.Audited> listener) {
        StoredTable.Frozen rows = file.freeze();
        boolean hasEvents = events.areComplete();
        Thread.ofPlatform().daemon().name("audit a synced folder").start(() -> {
            audits.begin();
            List<String> changed = findChanges(rows);
            long pauseNanos = hasEvents
                    ? audits.end(WorkBudget.Kind.WALKS, timing.minuteNanos())
                    : audits.end(WorkBudget.Kind.POLLING, timing.settleNanos());
            if (isClosed) audits.release();
            if (changed.contains(RecentChanges.ALL)) events.renew();
            listener.accept(changed, new Event.Audited(pauseNanos));
        });
    }

    private List<String> findChanges(StoredTable.Frozen rows) {
        try (rows) {
            return FolderAudit.findChanges(root, rows, () -> isClosed);
        } catch (MVStoreException closedOrDamaged) {
            return List.of(RecentChanges.ALL);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        audits.release();
        events.close();
    }
}
