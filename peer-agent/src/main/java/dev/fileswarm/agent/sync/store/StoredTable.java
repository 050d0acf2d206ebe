package dev.fileswarm.agent.sync.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.Storage;
import dev.fileswarm.agent.sync.table.TableState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * A sync's table in one MVStore file. A failure of the disk is an {@link MVStoreException}, after which the file has to be opened again.
 *
 * <p>The thread that has opened it changes it. Any other thread may read it.
 */
@NullMarked
public final class StoredTable implements Storage, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StoredTable.class);

    /** Each commit writes every page that it has touched. */
    private static final int PAGE_BYTES = 4_096;

    /** The cache also keeps the pages that a commit has replaced, so it is no larger than the table needs. */
    private static final int ROWS_PER_CACHED_MEBIBYTE = 1_000;

    private static final int MAX_CACHE_MEBIBYTES = 16;
    private static final int MAX_RECENT_ROWS = 20_000;
    private static final int MIN_FILL_PERCENT = 50;
    /** A little more than a save leaves behind. Each rewritten page also rewrites those above it. */
    private static final int MAX_COMPACTED_BYTES = 64 << 10;

    private static final long MIN_SHRUNK_BYTES = 4 << 20;

    private static final String STATE = "state";
    private static final String VERSION = "version";
    private static final byte[] NOTHING = {};
    private static final AtomicLong COMMITS = new AtomicLong();

    private static final StringDataType IN_INDEX_ORDER = new StringDataType() {
        @Override
        public int compare(String left, String right) {
            return TreePaths.compare(left, right);
        }

        @Override
        public int binarySearch(String key, Object storage, int size, int guess) {
            return Arrays.binarySearch((String[]) storage, 0, size, key, TreePaths::compare);
        }
    };

    private final MVStore store;
    private final MVMap<String, byte[]> rows;
    private final MVMap<String, byte[]> keys;
    private final MVMap<String, byte[]> values;
    private final Thread owner = Thread.currentThread();

    /** The rows that the owner has used lately. A step reads each of its rows many times. */
    private final Map<String, Optional<PathRow>> recent = new HashMap<>();

    private TableState state;
    private @Nullable ArtifactVersion version;

    /** Only a thread that holds this object's monitor replaces it. */
    private volatile Commit committed;

    @GuardedBy("this")
    private RootReference<String, byte[]> committedRows;

    /**
     * What the last commit has stored beside the rows.
     *
     * @param number grows with each commit that changes something, and with each opening of a table
     * @param version see {@link #version}
     */
    public record Commit(
            long number, TableState state, @Nullable ArtifactVersion version) {
        /** Empty unless the table has a head, and the signed record of that. */
        public Optional<ArtifactVersion> signedHead() {
            return signedOf(state.head(), version);
        }
    }

    private StoredTable(MVStore store) {
        this.store = store;
        this.rows = openMap("rows");
        this.keys = openMap("keys");
        this.values = openMap("values");
        this.state = value(STATE, TableState.class).orElse(TableState.NEW);
        this.version = value(VERSION, ArtifactVersion.class).orElse(null);
        this.committed = new Commit(COMMITS.incrementAndGet(), state, version);
        this.committedRows = rows.flushAndGetRoot();
        growCache();
    }

    private void growCache() {
        int mebibytes =
                Math.clamp(Long.highestOneBit(countRows() / ROWS_PER_CACHED_MEBIBYTE) * 2, 1, MAX_CACHE_MEBIBYTES);
        if (mebibytes > store.getFileStore().getCacheSize())
            store.getFileStore().setCacheSize(mebibytes);
    }

    /** How much memory the cached pages take. */
    int cachedMebibytes() {
        return store.getFileStore().getCacheSizeUsed();
    }

    private MVMap<String, byte[]> openMap(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<String, byte[]>().keyType(IN_INDEX_ORDER).valueType(ByteArrayDataType.INSTANCE));
    }

    public static StoredTable open(Path file) {
        MVStore store = new MVStore.Builder()
                .fileName(SteadyPath.nameOf(file))
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .pageSplitSize(PAGE_BYTES)
                .cacheSize(1)
                .open();
        try {
            return new StoredTable(store);
        } catch (RuntimeException e) {
            store.closeImmediately();
            throw e;
        }
    }

    /**
     * Writes a closed table anew if former pages take most of its file, as after the first sync of many files. {@link #compact} lets the
     * file use such room again, but never shortens it. A failure leaves the table as it was.
     */
    public static void shrink(Path file) {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(draft);
            if (file.toFile().length() < MIN_SHRUNK_BYTES) return;
            try (StoredTable former = open(file)) {
                if (former.store.getFillRate() * former.store.getFileStore().getChunksFillRate() / 100
                        >= MIN_FILL_PERCENT / 2) return;
                former.copyTo(draft);
            }
            DurableFiles.rename(draft, file);
        } catch (IOException | MVStoreException e) {
            log.info("{} keeps its size: {}", file, e.toString());
            boolean _ = draft.toFile().delete();
        }
    }

    private void copyTo(Path file) {
        try (StoredTable copy = open(file)) {
            for (MVMap<String, byte[]> map : List.of(rows, keys, values)) {
                MVMap<String, byte[]> target = copy.openMap(map.getName());
                map.forEach((key, value) -> {
                    target.put(key, value);
                    if (target.sizeAsLong() % MAX_RECENT_ROWS == 0) copy.store.commit();
                });
            }
            copy.store.commit();
            copy.store.sync();
        }
    }

    /** Deletes a table if this failure shows that it is damaged. Its sync then joins again without a base. */
    public static void discardIfDamaged(Path file, RuntimeException failure) throws IOException {
        boolean isDamage = failure instanceof JacksonException
                || (failure instanceof MVStoreException cause
                        && List.of(
                                        DataUtils.ERROR_FILE_CORRUPT,
                                        DataUtils.ERROR_CHUNK_NOT_FOUND,
                                        DataUtils.ERROR_UNSUPPORTED_FORMAT)
                                .contains(cause.getErrorCode()));
        if (!isDamage) return;
        log.warn("{} is damaged, and is made anew", file, failure);
        Files.deleteIfExists(file);
    }

    /** Reads for a thread that outlasts a failure of the table. Empty if the table is closed, or fails. */
    public <T> Optional<T> ask(Supplier<T> question) {
        try {
            return store.isClosed() ? Optional.empty() : Optional.of(question.get());
        } catch (MVStoreException e) {
            log.debug("cannot read a table: {}", e.toString());
            return Optional.empty();
        }
    }

    /** The signed record of the table's head, or of a version near it. */
    public Optional<ArtifactVersion> version() {
        return Optional.ofNullable(version);
    }

    /** The same if it is that of this head. */
    public Optional<ArtifactVersion> versionAt(TableState.@Nullable Head head) {
        return signedOf(head, version);
    }

    private static Optional<ArtifactVersion> signedOf(TableState.@Nullable Head head, @Nullable ArtifactVersion near) {
        return Optional.ofNullable(near)
                .filter(signed -> head != null && signed.tree().equals(head.id().tree()));
    }

    public void setVersion(ArtifactVersion signed) {
        version = signed.withoutCopyCount();
        setValue(VERSION, version);
    }

    private <T> Optional<T> value(String name, Class<T> type) {
        return Optional.ofNullable(values.get(name))
                .map(bytes -> StoredJson.parse(new String(bytes, StandardCharsets.UTF_8), type));
    }

    private void setValue(String name, Object value) {
        values.put(name, StoredJson.text(value).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a snapshot of the rows, which another thread may read. */
    public Frozen freeze() {
        return new Frozen(store.registerVersionUsage(), rows.flushAndGetRoot());
    }

    /** Any thread may call it. */
    public Commit lastCommit() {
        return committed;
    }

    /** The same as {@link #freeze} for the last commit. Any thread may call it, and waits at most for a commit to end. */
    public synchronized Map.Entry<Commit, Frozen> freezeLastCommit() {
        return Map.entry(committed, new Frozen(store.registerVersionUsage(), committedRows));
    }

    /** See {@link #freeze}. */
    public final class Frozen implements Iterable<PathRow>, AutoCloseable {
        private final MVStore.TxCounter usage;
        private final RootReference<String, byte[]> root;

        private Frozen(MVStore.TxCounter usage, RootReference<String, byte[]> root) {
            this.usage = usage;
            this.root = root;
        }

        /** Returns an empty row for an unknown path. */
        public PathRow get(String path) {
            byte[] bytes = rows.get(root.root, path);
            return bytes == null ? PathRow.empty(path) : RowCodec.decode(path, bytes);
        }

        @Override
        public Iterator<PathRow> iterator() {
            Cursor<String, byte[]> cursor = rows.cursor(root, null, null, /* reverse= */ false);
            return Stream.generate(() -> cursor.hasNext() ? RowCodec.decode(cursor.next(), cursor.getValue()) : null)
                    .takeWhile(Objects::nonNull)
                    .iterator();
        }

        @Override
        public void close() {
            store.deregisterVersionUsage(usage);
        }
    }

    public long countRows() {
        return rows.sizeAsLong();
    }

    /** Frees some of the room that former pages take. Call it at rest. */
    public synchronized void compact() {
        recent.clear();
        if (!store.compact(MIN_FILL_PERCENT, MAX_COMPACTED_BYTES)) return;
        store.commit();
        committedRows = rows.flushAndGetRoot();
    }

    @Override
    public @Nullable PathRow find(String path) {
        if (!Thread.currentThread().equals(owner)) return read(path);
        if (recent.size() >= MAX_RECENT_ROWS) recent.clear();
        return recent.computeIfAbsent(path, _ -> Optional.ofNullable(read(path)))
                .orElse(null);
    }

    private @Nullable PathRow read(String path) {
        byte[] bytes = rows.get(path);
        return bytes == null ? null : RowCodec.decode(path, bytes);
    }

    @Override
    public @Nullable PathRow ceilingRow(String path) {
        Cursor<String, byte[]> cursor = rows.cursor(path);
        return cursor.hasNext() ? RowCodec.decode(cursor.next(), cursor.getValue()) : null;
    }

    @Override
    public void put(PathRow row) {
        rows.put(row.path(), RowCodec.encode(row));
        recent.put(row.path(), Optional.of(row));
    }

    @Override
    public void remove(String path) {
        rows.remove(path);
        recent.remove(path);
    }

    @Override
    public @Nullable String ceilingKey(String key) {
        return keys.ceilingKey(key);
    }

    @Override
    public long countKeys(String from, String to) {
        return rankOf(to) - rankOf(from);
    }

    private long rankOf(String key) {
        long index = keys.getKeyIndex(key);
        return index < 0 ? -index - 1 : index;
    }

    @Override
    public void addKey(String key) {
        keys.putIfAbsent(key, NOTHING);
    }

    @Override
    public void removeKey(String key) {
        keys.remove(key);
    }

    @Override
    public TableState state() {
        return state;
    }

    @Override
    public void commit(TableState next, boolean isDurable) {
        if (!next.equals(state)) setValue(STATE, next);
        state = next;
        growCache();
        synchronized (this) {
            long number = store.hasUnsavedChanges() ? COMMITS.incrementAndGet() : committed.number();
            store.commit();
            committedRows = rows.flushAndGetRoot();
            committed = new Commit(number, state, version);
        }
        if (isDurable) store.sync();
    }

    /** Loses what is not committed, as a crash does. */
    @Override
    public void close() {

        store.closeImmediately();
    }
}
