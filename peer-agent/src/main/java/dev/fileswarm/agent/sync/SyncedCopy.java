package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.folder.working.Part;
import dev.fileswarm.agent.folder.working.SyncedBase;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the rest of the agent's questions about a synced folder from the last commit of its table. It exists as long as the sync does, so
 * it also answers while the sync is paused, has failed, has yet to start, or hangs on its folder's disk. It therefore owns the table's file:
 * the sync's thread opens and closes that here. Thread-safe.
 */
@NullMarked
final class SyncedCopy implements SyncedBase, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SyncedCopy.class);

    /** A content may have many paths, some of which have just changed. */
    private static final int MAX_PLACES = 4;

    private final SyncParts parts;
    private final Path tableFile;
    private final SyncOriginals originals;
    private volatile SyncRecord sync;

    // Only a thread that holds this object's monitor changes these two. A closed table still tells its last commit.
    private volatile @Nullable StoredTable table;
    private volatile State state = State.CLOSED;

    private enum State {
        CLOSED,
        /** The table is open for questions, until the sync's thread needs it. */
        READING,
        SYNCING,
        ENDED
    }

    /** Looks only at the home. History may lack the table's version after a power cut, and then gets it before any command asks. */
    SyncedCopy(SyncParts parts, SyncRecord sync, Path tableFile) {
        this.parts = parts;
        this.sync = sync;
        this.tableFile = tableFile;
        this.originals = new SyncOriginals(parts, sync);
        parts.protector().follow(originals);
        copies().follow(sync.folder(), sync.artifact(), this);
        try {
            read((commit, rows) -> {
                ArtifactVersion version = commit.signedHead().orElse(null);
                if (version != null && !parts.history().hasWhole(version))
                    TableIndexes.recordHeads(rows, version, parts.history());
                return Optional.empty();
            });
        } catch (IOException e) {
            log.warn("history lacks the last version of {}: {}", sync.path(), e.toString());
        }
    }

    private interface Reading<T> {
        Optional<T> read(StoredTable.Commit commit, Iterable<PathRow> rows) throws IOException;
    }

    private WorkingCopies copies() {
        return parts.recorder().trees().workingCopies();
    }

    /** Opens the table for the calling thread, which changes it until {@link #closeTable}. */
    StoredTable openTable(SyncRecord current) {
        if (!current.path().equals(sync.path())) copies().stopFollowing(this);
        sync = current;
        synchronized (this) {
            closeTable();
            StoredTable.shrink(tableFile);
            StoredTable opened = StoredTable.open(tableFile);
            table = opened;
            state = State.SYNCING;
            return opened;
        }
    }

    synchronized void closeTable() {
        if (state == State.CLOSED || state == State.ENDED) return;
        Objects.requireNonNull(table).close();
        state = State.CLOSED;
    }

    SyncOriginals originals() {
        return originals;
    }

    /** Gives the folder a record, unless the table has no version yet. Returns whether it has one. */
    boolean register() throws IOException, InterruptedException {
        return copies().register(sync.folder(), sync.artifact(), this);
    }

    /** The signed record of the table's head, or of a version near it. */
    Optional<ArtifactVersion> version() {
        return Optional.ofNullable(table).map(open -> open.lastCommit().version());
    }

    @Override
    public Optional<FolderEvent> last() {
        return Optional.ofNullable(table)
                .flatMap(open -> versionOf(open.lastCommit()))
                .map(this::eventOf);
    }

    /** The signed record may be that of a version near the head. */
    private static Optional<KnownVersion> versionOf(StoredTable.Commit commit) {
        TableState.Head head = commit.state().head();
        ArtifactVersion signed = commit.version();
        if (head == null || signed == null) return Optional.empty();
        if (commit.signedHead().isPresent()) return Optional.of(KnownVersion.of(signed));
        long number = head.id().number();
        String base = number > 1 && head.id().tree().isChange() ? new Lineage.Range(1, number - 1).toString() : null;
        return Optional.of(new KnownVersion(
                number,
                head.id().tree(),
                base,
                head.files(),
                head.sizeBytes(),
                signed.scope().isPrivate()));
    }

    private FolderEvent eventOf(KnownVersion version) {
        return new FolderEvent.Downloaded(
                new Part(version, "", List.of(), List.of()), sync.tag(), FolderEvent.Mode.UPDATED);
    }

    @Override
    public long revision() {
        return Optional.ofNullable(table)
                .map(open -> open.lastCommit().number())
                .orElse(0L);
    }

    @Override
    public Optional<FolderEvent> write(TreeMetadata into) throws IOException {
        return read((commit, rows) -> {
            KnownVersion head = versionOf(commit).orElse(null);
            if (head == null) return Optional.empty();
            Digest bodyRoot =
                    commit.signedHead().map(signed -> signed.body().root()).orElse(MerkleTree.emptyRoot());
            Files.deleteIfExists(into.identities());
            return Optional.of(eventOf(TableIndexes.writeBases(rows, head, bodyRoot, into)));
        });
    }

    /** Returns empty if the sync has no table. A failed read is repeated once, since the sync's thread may have closed the table. */
    private <T> Optional<T> read(Reading<T> reading) throws IOException {
        Supplier<Optional<T>> once = () -> openForReading().flatMap(open -> {
            Map.Entry<StoredTable.Commit, StoredTable.Frozen> last = open.freezeLastCommit();
            try (StoredTable.Frozen rows = last.getValue()) {
                return reading.read(last.getKey(), rows);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            return uninterrupted(once)
                    .exceptionallyCompose(_ -> uninterrupted(once))
                    .join();
        } catch (CompletionException e) {
            throw new IOException("cannot read the table of " + sync.path() + ": " + e.getCause(), e);
        }
    }

    /** An interrupt would fail the read, and the caller would take the table for unreadable. */
    private static <T> CompletableFuture<T> uninterrupted(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread.ofVirtual().name("read a sync's table")::start);
    }

    private synchronized Optional<StoredTable> openForReading() {
        if (state == State.CLOSED && Files.exists(tableFile)) {
            table = StoredTable.open(tableFile);
            state = State.READING;
        }
        return state == State.READING || state == State.SYNCING ? Optional.ofNullable(table) : Optional.empty();
    }

    /** An edit and a file that was ignored are in no version, so they are not found. */
    @Override
    public Stream<FileBytes> find(ContentId content) {
        return findUnedited(content).stream();
    }

    private Optional<FileBytes> findUnedited(ContentId content) {
        Optional<StoredTable> opened = state == State.CLOSED
                ? uninterrupted(this::openForReading)
                        .exceptionally(_ -> Optional.empty())
                        .join()
                : Optional.ofNullable(table);
        return opened.flatMap(open -> findOnDisk(
                open,
                new PathTable(open),
                sync.folder(),
                content,
                row -> row.disk().has(row.base().entry())));
    }

    /** A file of the folder that had this content when it was hashed, and has not changed since. */
    static Optional<FileBytes> findOnDisk(
            StoredTable file, PathTable table, Path folder, ContentId content, Predicate<PathRow> isMeant) {
        List<PathRow> rows = file.ask(() ->
                        table.holding(content).filter(isMeant).limit(MAX_PLACES).toList())
                .orElse(List.of());
        for (PathRow row : rows) {
            Path location = PathNames.current().locate(folder, row.path());
            try {
                FileBytes bytes = FileBytes.whileUnchanged(location);
                if (FileIdentity.of(location, LinkOption.NOFOLLOW_LINKS)
                        .equals(row.disk().identity())) return Optional.of(bytes);
            } catch (IOException gone) {
                // Another path may have it.
            }
        }
        return Optional.empty();
    }

    /** Leaves the folder an ordinary working copy. Call it when the sync's thread has ended, and before the table is deleted. */
    void end() {
        copies().stopFollowing(this);
        parts.protector().stopFollowing(originals);
        close();
    }

    @Override
    public synchronized void close() {
        closeTable();
        state = State.ENDED;
    }
}
