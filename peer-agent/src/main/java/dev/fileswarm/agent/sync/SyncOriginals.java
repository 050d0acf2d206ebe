package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.history.Protector;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.disk.FileReads;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A sync's part of the {@link OriginalStore}. Once the user has overwritten a file, its original is what history keeps, and what the other
 * members fetch until a version supersedes it.
 *
 * <p>A small file gets its original when it is saved or received. A large one gets at most a reflink when it is saved. The {@link Protector} copies
 * the others at rest. A reader needs none, since its edits supersede nothing. Thread-safe.
 */
@NullMarked
final class SyncOriginals implements Protector.Holder, FileReads.Keeper {
    /** Between two rounds, only so many new files are copied at once. An import would otherwise take much longer. */
    private static final int MAX_NEW_FILES = 1_000;

    private static final long MAX_NEW_BYTES = 64 << 20;

    /**
     * An open table.
     *
     * @param history has all that the table's commits have superseded once it runs a task
     */
    record Session(SyncRecord sync, StoredTable table, Executor history, BooleanSupplier isWriter) {}

    private final SyncParts parts;
    private final OriginalStore store;
    private final SyncRecord first;
    private final AtomicLong newFiles = new AtomicLong();
    private final AtomicLong newBytes = new AtomicLong();

    /** A copy that is being written holds the read lock, so that it does not stay behind in a former scope's folder. */
    private final ReadWriteLock moving = new ReentrantReadWriteLock();

    private volatile @Nullable Session session;
    private volatile Scope scope = Scope.PUBLIC;
    private volatile Path originals;

    SyncOriginals(SyncParts parts, SyncRecord sync) {
        this.parts = parts;
        this.store = parts.history().originals();
        this.first = sync;
        this.originals = store.folderOf(sync.artifact(), scope);
    }

    /** @param formerCache where release 0.10.0 has kept the sync's originals */
    void prepare(StoredTable table, Path formerCache) {
        scope = table.version().map(ArtifactVersion::scope).orElse(scope);
        originals = store.folderOf(artifact(), scope);
        store.adopt(formerCache, originals);
    }

    /** Until then, and after {@link #close}, the sync's originals stay as they are. */
    void open(Session opened) {
        session = opened;
    }

    void close() {
        session = null;
    }

    /** A sync hashes its files before it knows its scope. Private originals never move to another scope. */
    void follow(Scope next) {
        if (next.equals(scope)) return;
        moving.writeLock().lock();
        try {
            Path folder = store.folderOf(artifact(), next);
            if (scope.supplies(next)) store.adopt(originals, folder);
            originals = folder;
            scope = next;
        } finally {
            moving.writeLock().unlock();
        }
    }

    private OriginalStore.Key keyOf(ContentId content) {
        return new OriginalStore.Key(originals, content);
    }

    @Override
    public void keep(ContentId content, OriginalStore.@Nullable Source source, FileBytes bytes, boolean isNew) {
        boolean isLarge = content.sizeBytes() > OriginalStore.MAX_SMALL_BYTES;
        if (isNew && newFiles.incrementAndGet() > MAX_NEW_FILES) return;
        moving.readLock().lock();
        try {
            if ((source != null && store.tryClone(keyOf(content), source)) || isLarge) return;
            if (!isNew || newBytes.addAndGet(content.sizeBytes()) <= MAX_NEW_BYTES)
                store.tryCopy(keyOf(content), bytes);
        } finally {
            moving.readLock().unlock();
        }
    }

    /** A reflink is not verified, and the user may have edited the file since it was placed. So this only copies. */
    void keepReceived(ContentId content, Path file, boolean isNew) {
        keep(content, null, FileBytes.of(file), isNew);
    }

    boolean has(ContentId content) {
        return store.has(keyOf(content));
    }

    /** Verifies the original if need be. */
    Optional<FileBytes> find(ContentId content) {
        return store.find(keyOf(content)).map(FileBytes::of);
    }

    @Override
    public ArtifactId artifact() {
        return first.artifact();
    }

    @Override
    public Path folder() {
        return Optional.ofNullable(session).map(Session::sync).orElse(first).folder();
    }

    @Override
    public Object revision() {
        Session open = session;
        return open == null ? 0L : open.table().lastCommit().number();
    }

    @Override
    public void list(Consumer<Protector.Wanted> files) throws IOException, InterruptedException {
        Session open = session;
        if (open == null) throw new IOException("its table is closed");
        newFiles.set(0);
        newBytes.set(0);
        if (!open.isWriter().getAsBoolean()) return;

        long sharedThrough = newestKeptByOthers(open);
        try (StoredTable.Frozen rows = open.table().freezeLastCommit().getValue()) {
            CompletableFuture.runAsync(() -> {}, open.history()).get();
            for (PathRow row : rows) list(open.sync().folder(), row, sharedThrough, files);
        } catch (ExecutionException | RejectedExecutionException | MVStoreException | IllegalStateException e) {
            throw new IOException("its table has been closed", e);
        }
    }

    private void list(Path root, PathRow row, long sharedThrough, Consumer<Protector.Wanted> files) {
        boolean hasBase = row.disk().has(row.base().entry());
        if (!hasBase
                && row.base().entry() instanceof PathEntry.File former
                && !row.disk().isListed())
            files.accept(wanted(
                    former, Protector.Need.OVERWRITTEN, root, row, row.base().identity()));
        if (row.disk().entry() instanceof PathEntry.File file && !row.isGuarded()) {
            boolean isShared = hasBase && row.base().revision().version() <= sharedThrough;
            Protector.Need need = isShared ? Protector.Need.SHARED : Protector.Need.ONLY_HERE;
            files.accept(wanted(file, need, root, row, row.disk().identity()));
        }
    }

    private Protector.Wanted wanted(
            PathEntry.File file, Protector.Need need, Path root, PathRow row, FileIdentity identity) {
        return new Protector.Wanted(
                keyOf(file.content()),
                need,
                new OriginalStore.Source(PathNames.current().locate(root, row.path()), identity));
    }

    /** The tracker does not know which files a member with a part has. */
    private long newestKeptByOthers(Session open) {
        try {
            return new SyncClient(parts.tracker())
                    .members(open.sync().target()).stream()
                            .filter(member -> !member.peer().equals(parts.machine())
                                    && member.report().hasAll())
                            .mapToLong(member -> member.report().version())
                            .max()
                            .orElse(0);
        } catch (TrackerException e) {
            return open.table().lastCommit().state().delivered();
        }
    }
}
