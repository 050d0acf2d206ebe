package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.remote.ServedCheckpoint;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncCache;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the rest of the agent informed of a sync, on a thread of its own. History gets the files that the user has overwritten. History's
 * versions, the folder's working copy and the listing for searches are {@linkplain #export exported} from the table. That costs as much as
 * the folder has files, so no save waits for it.
 *
 * <p>The sync's thread calls all methods.
 */
@NullMarked
final class Chronicle implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Chronicle.class);

    /** Bounds the memory for the versions that history has yet to get. */
    private static final int MAX_UNDONE_PATHS = 20_000;

    private final SyncParts parts;
    private final SyncRecord sync;
    private final StoredTable file;
    private final SyncCache cache;
    private final ServedCheckpoint checkpoints;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("record a sync").factory());
    private final List<HistoryStore.Successor> series = new ArrayList<>();

    private long undonePaths;
    private boolean isOutdated = true;
    private Future<?> lastExport = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;

    Chronicle(SyncParts parts, SyncRecord sync, StoredTable file, SyncCache cache, ServedCheckpoint checkpoints) {
        this.checkpoints = checkpoints;
        this.parts = parts;
        this.sync = sync;
        this.file = file;
        this.cache = cache;
    }

    /** Call this before the table takes a version. */
    void advancing(@Nullable ArtifactVersion signed, ChainPosition.Parent parent, List<Edit> edits, boolean isOwn) {
        undonePaths += edits.size();
        if (signed == null || undonePaths > MAX_UNDONE_PATHS) {
            jumping();
        } else {
            Map<String, String> undo =
                    edits.stream().collect(Collectors.toMap(Edit::path, edit -> EntryText.ofChange(edit.former())));
            series.add(new HistoryStore.Successor(signed, parent.tree(), undo));
            isOutdated = true;
        }
        if (isOwn && signed != null)
            submit(() -> keepOverwritten(parent.number(), signed.scope().isPrivate(), edits));
    }

    void jumping() {
        series.clear();
        undonePaths = 0;
        isOutdated = true;
    }

    private void keepOverwritten(long version, boolean isPrivate, List<Edit> edits)
            throws IOException, InterruptedException {
        List<Edit> replaced = edits.stream()
                .filter(edit -> edit.former() instanceof PathEntry.File && edit.next() instanceof PathEntry.File)
                .toList();
        List<Edit> superseding = Stream.concat(replaced.stream(), Deletions.droppedBy(edits).stream())
                .toList();
        if (superseding.isEmpty()) return;
        Modes modes = parts.history().records(sync.artifact()).lastModes();
        Intake intake = new Intake(
                parts.history(), new Intake.Origin(sync.artifact(), version, isPrivate, modes, sync.folder()));
        List<ContentId> kept = new ArrayList<>();
        for (Edit edit : superseding) {
            TreeEntry.File former = (TreeEntry.File)
                    Objects.requireNonNull(EntryText.parse(edit.path(), EntryText.ofChange(edit.former())));
            if (edit.next() instanceof PathEntry.File next && next.content().equals(former.content())) continue;
            intake.addOriginal(
                    former,
                    edit.next() instanceof PathEntry.File ? KeptFile.Reason.REPLACED : KeptFile.Reason.DELETED,
                    new Originals());
            kept.add(former.content());
        }
        intake.finish();
        kept.forEach(cache::remove);
    }

    private final class Originals implements Intake.Originals {
        @Override
        public boolean has(TreeEntry.File original) {
            return original.sizeBytes() == 0 || cache.find(original.content()).isPresent();
        }

        @Override
        public boolean preserve(TreeEntry.File original, Path target) throws IOException {
            FileBytes bytes = cache.find(original.content()).orElse(FileBytes.of(target));
            return FileBytes.extract(Stream.of(bytes), original.content(), target);
        }
    }

    /** A writer caches what it receives, so that history gets that when the user overwrites it. */
    void placed(List<Folder.Placement> placements, boolean isWriter) {
        isOutdated = true;
        submit(() -> {
            for (Folder.Placement placement : placements) {
                if (placement.row().disk().entry() instanceof PathEntry.File former) cache.remove(former.content());
            }
            for (Folder.Placement placement : placements) {
                if (isWriter && !isClosed) cache(placement.row().path(), placement.next());
            }
        });
    }

    /** The same for the files that a new table has adopted. */
    void cacheAll() {
        StoredTable.Frozen rows = file.freeze();
        submit(() -> {
            try (rows) {
                for (PathRow row : rows) {
                    if (!isClosed) cache(row.path(), row.base().entry());
                }
            }
        });
    }

    private void cache(String path, @Nullable PathEntry entry) {
        if (entry instanceof PathEntry.File placed)
            cache.keep(
                    placed.content(),
                    FileBytes.of(PathNames.current().locate(sync.folder(), path)),
                    /* isOwn= */ false);
    }

    boolean isOutdated() {
        return isOutdated;
    }

    /** Begins to export the table, unless nothing has changed. The result is done when all earlier work is. It never fails. */
    Future<?> export(TableState.@Nullable Head head) {
        ArtifactVersion version = file.version()
                .filter(signed -> head != null && signed.tree().equals(head.id().tree()))
                .orElse(null);
        if (!isOutdated || version == null) return lastExport;
        Path ownIndex = version.tree().isChange()
                ? null
                : checkpoints.fileOf(version.tree().index());
        if (ownIndex != null && Files.notExists(ownIndex)) return lastExport;
        TableExport export = new TableExport(parts, sync, version, ownIndex, List.copyOf(series), file.freeze());
        jumping();
        isOutdated = false;
        lastExport = thread.submit(logging(export::run));
        return lastExport;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void submit(Work work) {
        thread.execute(logging(work));
    }

    private Runnable logging(Work work) {
        return () -> {
            try {
                work.run();
            } catch (IOException | RuntimeException e) {
                log.warn("history or the record of {} is not up to date: {}", sync.path(), e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** Waits for history to get what the user has overwritten. */
    @Override
    public void close() {
        isClosed = true;
        thread.close();
    }
}
