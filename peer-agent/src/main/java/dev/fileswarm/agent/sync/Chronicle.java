package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.store.SavedSync;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives history each version of a sync as the table takes it, and the files that the user has overwritten.
 *
 * <p>A version's step is appended on the sync's thread, before the table commits, so history is never behind the table after a kill. The step
 * costs only its paths. If no step leads from history's last version, as after a checkpoint, all heads are recorded once. Files are kept on
 * another thread, and their originals stay until then. A failure of history does not stop the sync.
 *
 * <p>The sync's thread calls all methods.
 */
@NullMarked
final class Chronicle implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Chronicle.class);

    /** After a failure, as on a full disk, all heads are not written again at every step. */
    private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

    /** So many of the last versions are searched for overwritten files that a kill has left among the originals. */
    private static final int MAX_RECOVERED_VERSIONS = 100;

    /** History holds each version's paths in memory, so a large change does not wait for the hourly thinning. */
    private static final int MIN_TRIMMING_EDITS = 500;

    /** While so many files are on their way, copying those that have arrived would delay them. */
    private static final int MANY_FILES = 1_000;

    private final SyncParts parts;
    private final HistoryStore history;
    private final SyncRecord sync;
    private final StoredTable file;
    private final PathTable table;
    private final SyncOriginals originals;
    private final SyncedCopy copy;
    private final FolderModes modes;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("record a sync").factory());

    /** Whether history may lack the table's head. */
    private boolean isBehind;

    private long retryNanos;
    private boolean isRegistered;

    private boolean mayServeBodies = true;

    /** The number of the table's head; 0 before the first. */
    private volatile long head;

    private volatile boolean isClosed;

    Chronicle(SyncParts parts, SavedSync saved, StoredTable file, PathTable table, SyncedCopy copy) throws IOException {
        this.parts = parts;
        this.history = parts.history();
        this.sync = saved.get();
        this.file = file;
        this.table = table;
        this.originals = copy.originals();
        this.copy = copy;
        this.retryNanos = parts.clock().nanos();
        HistoryLog records = history.records(sync.artifact());
        this.modes = new FolderModes(sync.folder(), records.lastModes());
        ArtifactVersion version = signedHead().orElse(null);
        this.head = version == null ? 0 : version.number();
        this.isBehind = version == null || records.lastModes() == null || !history.hasWhole(version);

        if (!isBehind) readAllModes();
        originals.prepare(file, saved.home().resolve("cache"));
        submit(() -> recoverOverwritten(records));
        originals.open(
                new SyncOriginals.Session(sync, file, thread, () -> saved.get().role() == SyncRole.WRITER));
    }

    private Optional<ArtifactVersion> signedHead() {
        return file.versionAt(table.state().head());
    }

    /** Call this before the table takes a version, or the signed record of that. */
    void advancing(@Nullable ArtifactVersion signed, List<Edit> edits, boolean isOwn) {
        ChainPosition.Parent parent =
                Objects.requireNonNull(table.state().head()).id();
        if (signed == null) {
            isBehind = true;
            return;
        }
        attempt(() -> advance(signed, parent.tree(), edits, isOwn));
        head = signed.number();
        mayServeBodies |= !signed.tree().isChange();
        submit(() -> {
            if (isOwn) keepOverwritten(parent.number(), signed.scope().isPrivate(), edits);
            if (edits.size() >= MIN_TRIMMING_EDITS) history.trim();
        });
    }

    private void advance(ArtifactVersion signed, TreeId parent, List<Edit> edits, boolean isOwn) throws IOException {
        if (!history.records(sync.artifact()).endsWith(parent)) {
            // After a kill, the table takes its last versions again.
            if (history.hasWhole(signed)) return;
            isBehind = true;
        }
        catchUp();
        isBehind = true; // unless the step is appended
        for (Edit edit : edits) {
            String place = isOwn || edit.movedFrom() == null ? edit.path() : edit.movedFrom();
            if (edit.next() != null && table.get(place).disk().exists()) modes.read(edit.path(), place);
        }
        isBehind = !history.advance(signed, parent, edits, modes.current());
    }

    /** Call this before the table takes a version to which no single change leads. */
    void jumping() {
        isBehind = true;
        mayServeBodies = true;
    }

    /** Call this after each step, also after one that has failed. */
    void stepped() {

        attempt(this::catchUp);
        attempt(() -> isRegistered = isRegistered || copy.register());
        if (!mayServeBodies
                || signedHead().filter(signed -> signed.tree().isChange()).isEmpty()) return;
        mayServeBodies = false;
        submit(this::withdrawBodies);
    }

    private void catchUp() throws IOException {
        ArtifactVersion version = signedHead().orElse(null);
        if (!isBehind || version == null || parts.clock().nanos() - retryNanos < 0) return;
        retryNanos = parts.clock().nanos() + RETRY_NANOS;
        head = version.number();
        try (StoredTable.Frozen rows = file.freeze()) {
            modes.readAll(rows, () -> false);
            TableIndexes.recordHeads(rows, version, history);
        }
        recordModes();
        retryNanos = parts.clock().nanos();
        isBehind = false;
    }

    /** The copies of earlier versions, which have a body, would only be reported as changed. */
    private void withdrawBodies() throws IOException {
        LocalFolder folder = parts.folderOf(sync);
        folder.withdraw();
        new TreeSeeder(folder.trees())
                .forget(sync.folder(), served -> served.artifact().equals(sync.artifact()));
    }

    /** Hears of paths that may have changed, since a change of permissions makes no version. */
    void touched(List<String> paths) {
        if (paths.contains(RecentChanges.ALL)) {
            readAllModes();
        } else if (!paths.isEmpty()) {
            paths.stream().filter(path -> table.get(path).isTracked()).forEach(path -> modes.read(path, path));
            if (!isBehind) attempt(this::recordModes);
        }
    }

    private void readAllModes() {
        StoredTable.Frozen rows = file.freeze();
        submit(() -> {
            try (rows) {
                modes.readAll(rows, () -> isClosed);
            }
            recordModes();
        });
    }

    private void recordModes() throws IOException {
        if (head != 0) history.restrictModes(sync.artifact(), head, modes.current());
    }

    private void recoverOverwritten(HistoryLog records) throws IOException, InterruptedException {
        long lastKept = records.filesAndEvicted().stream()
                .mapToLong(KeptFile::version)
                .max()
                .orElse(0);
        List<VersionStep> steps = records.steps();
        try (Timeline timeline = history.open(sync.artifact())) {
            for (VersionStep step : steps.subList(Math.max(0, steps.size() - MAX_RECOVERED_VERSIONS), steps.size())) {
                ArtifactVersion version = step.version();
                boolean mayLackFiles = version.number() - 1 > lastKept
                        && version.pushedBy().equals(parts.machine().value())
                        && step.undo().values().stream().anyMatch(this::hasOriginal);
                if (!mayLackFiles) continue;
                for (List<EntryPair> changes : timeline.changesOf(version))
                    keepOverwritten(
                            version.number() - 1,
                            version.scope().isPrivate(),
                            changes.stream().map(Chronicle::editOf).toList());
            }
        }
    }

    private boolean hasOriginal(String entry) {
        return EntryText.parse("", entry) instanceof TreeEntry.File former && originals.has(former.content());
    }

    private static Edit editOf(EntryPair change) {
        return new Edit(
                change.any().path(),
                change.former() == null ? null : Annex.NONE.entryOf(change.former()),
                change.next() == null ? null : Annex.NONE.entryOf(change.next()));
    }

    private void keepOverwritten(long version, boolean isPrivate, List<Edit> edits)
            throws IOException, InterruptedException {
        List<Edit> replaced = edits.stream()
                .filter(edit -> edit.former() instanceof PathEntry.File && edit.next() instanceof PathEntry.File)
                .toList();
        List<Edit> superseding = Stream.concat(replaced.stream(), Deletions.droppedBy(edits).stream())
                .toList();
        if (superseding.isEmpty()) return;
        Modes before = history.records(sync.artifact()).modes().get(version);
        Intake intake =
                new Intake(history, new Intake.Origin(sync.artifact(), version, isPrivate, before, sync.folder()));

        for (Edit edit : superseding) {
            TreeEntry.File former =
                    (TreeEntry.File) Objects.requireNonNull(EntryText.entryAt(edit.path(), edit.former()));
            if (edit.next() instanceof PathEntry.File next && next.content().equals(former.content())) continue;
            intake.addOriginal(
                    former,
                    edit.next() instanceof PathEntry.File ? KeptFile.Reason.REPLACED : KeptFile.Reason.DELETED,
                    null);
        }
        intake.finish();
    }

    /** A writer keeps originals of what it receives, so that history gets that when the user overwrites it. */
    void placed(List<Folder.Placement> placements, boolean isWriter) {
        boolean keepsNew = !expectsManyFiles();
        submit(() -> {
            for (Folder.Placement placement : placements) {
                String path = placement.row().path();
                if (placement.next() != null) modes.read(path, path);
                boolean isNew = !placement.row().base().exists();
                if (isWriter && !isClosed && (keepsNew || !isNew) && placement.next() instanceof PathEntry.File placed)
                    originals.keepReceived(placed.content(), PathNames.current().locate(sync.folder(), path), isNew);
            }
            recordModes();
        });
    }

    private boolean expectsManyFiles() {
        return table.count(Obstacle.OfPlan.FETCHING) + table.count(PathTable.Index.DUE) >= MANY_FILES;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void submit(Work work) {
        thread.execute(() -> attempt(work));
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            log.warn("history or the record of {} is not up to date: {}", sync.path(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for history to get what the user has overwritten. */
    @Override
    public void close() {
        isClosed = true;
        originals.close();
        thread.close();
    }
}
