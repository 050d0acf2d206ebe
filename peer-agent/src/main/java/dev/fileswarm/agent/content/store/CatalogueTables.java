package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;

/** The catalogue's file and what stands in it. For one thread, which nobody interrupts. */
final class CatalogueTables {
    /** Each change writes every page that it touches anew, and its former room is free only 45 s later. */
    private static final int PAGE_BYTES = 4_096;

    /** For how long at most the file is made smaller as it is closed. */
    private static final int COMPACTING_MILLIS = 2_000;

    /** A smaller file has little to gain, and may never reach the store's target, so that compacting would take all of that time. */
    private static final long MIN_COMPACTED_FILE_BYTES = 1 << 20;

    /** The store's default: free room is not reused until the disk must have written what has replaced it. */
    private static final Duration RETENTION = Duration.ofSeconds(45);

    private static final int SYNCS_PER_COMPACTION = 32;
    private static final int MIN_FILL_PERCENT = 50;
    private static final int MAX_COMPACTED_BYTES = 256 << 10;

    /**
     * An entry among the shared files whose key is no path. Releases before 0.10.0 read no format number, but quote this key and fail before
     * they touch the store. Their other checks come too late, or advise the user to delete a file.
     */
    private static final String BAR = "data that needs Fileswarm 0.10.0 or later (upgrade this program)\0";

    private long syncs;

    private final MVStore store;
    private final MVMap<String, byte[]> shared;
    private final MVMap<String, byte[]> manifests;
    private final MVMap<String, byte[]> downloads;
    private final MVMap<String, String> values;

    /** How many shared files have a content. */
    private final Map<ContentId, Integer> sharers = new HashMap<>();

    /** An entry cannot be understood. */
    static final class Damaged extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Damaged(String message, Exception cause) {
            super(message, cause);
        }
    }

    private CatalogueTables(MVStore store) {
        this.store = store;
        boolean isNew = !store.hasMap("shared");
        this.shared = store.openMap("shared", bytesByText());
        this.manifests = store.openMap("manifests", bytesByText());
        this.downloads = store.openMap("downloads", bytesByText());
        this.values = store.openMap(
                "values",
                new MVMap.Builder<String, String>()
                        .keyType(StringDataType.INSTANCE)
                        .valueType(StringDataType.INSTANCE));
        shared().forEach(entry -> sharers.merge(entry.content(), 1, Integer::sum));
        if (isNew) {
            barEarlierReleases();
            store.commit();
        }
    }

    Void barEarlierReleases() {
        ContentId content = ContentId.parse("0".repeat(64) + "-1");
        shared.put(
                BAR,
                CatalogueCodec.encode(
                        new SharedEntry(Path.of("/"), "", content, new FileStamp(1, 0), Optional.empty(), false, 0)));
        return null;
    }

    private static MVMap.Builder<String, byte[]> bytesByText() {
        return new MVMap.Builder<String, byte[]>()
                .keyType(StringDataType.INSTANCE)
                .valueType(ByteArrayDataType.INSTANCE);
    }

    static CatalogueTables open(Path file) {
        return open(file, RETENTION);
    }

    static CatalogueTables open(Path file, Duration retention) {
        MVStore store = new MVStore.Builder()
                .fileName(file.toString())
                .autoCommitDisabled()
                .pageSplitSize(PAGE_BYTES)
                .open();
        try {
            store.setRetentionTime(Math.toIntExact(retention.toMillis()));
            return new CatalogueTables(store);
        } catch (RuntimeException e) {
            store.closeImmediately();
            throw e;
        }
    }

    /** What a failure of the file means, for people. */
    static StoreException explain(Path file, RuntimeException e) {
        if (e.getCause() instanceof InvalidPathException unwritable) {
            return new StoreException(
                    StoreException.Kind.DISK_FAILED,
                    file,
                    file + " lists " + unwritable.getInput() + ", which the current locale ("
                            + System.getProperty("sun.jnu.encoding") + ") cannot encode",
                    "set LC_ALL=C.UTF-8",
                    e);
        }
        int code = e instanceof MVStoreException failed ? failed.getErrorCode() : DataUtils.ERROR_FILE_CORRUPT;
        return switch (code) {
            case DataUtils.ERROR_FILE_LOCKED ->
                new StoreException(
                        StoreException.Kind.LOCKED,
                        file,
                        file + " is in use by another process",
                        Advice.of("wait for it, or stop it: ").command("stop"));
            case DataUtils.ERROR_FILE_CORRUPT,
                    DataUtils.ERROR_UNSUPPORTED_FORMAT,
                    DataUtils.ERROR_SERIALIZATION,
                    DataUtils.ERROR_CHUNK_NOT_FOUND,
                    DataUtils.ERROR_BLOCK_NOT_FOUND ->
                new StoreException(
                        StoreException.Kind.DISK_FAILED,
                        file,
                        file + " is damaged",
                        "move it away, then offer your files again",
                        e);
            default -> Failures.of(causeOf(e), "use", file);
        };
    }

    private static IOException causeOf(RuntimeException e) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException failed) return failed;
        }
        return new IOException(e.getMessage(), e);
    }

    Void share(SharedEntry entry, Manifest manifest) {
        sharers.merge(entry.content(), 1, Integer::sum);
        if (entry.content().layout().chunkCount() > 1) { // otherwise the id is the manifest
            manifests.putIfAbsent(entry.content().toString(), CatalogueCodec.encode(manifest));
        }
        forgetContentOf(shared.put(entry.path().toString(), CatalogueCodec.encode(entry)), entry.path());
        return null;
    }

    Optional<SharedEntry> shared(Path path) {
        return Optional.ofNullable(shared.get(path.toString()))
                .map(entry -> CatalogueCodec.decodeShared(path.toString(), entry));
    }

    List<SharedEntry> shared() {
        return shared.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(BAR))
                .map(entry -> CatalogueCodec.decodeShared(entry.getKey(), entry.getValue()))
                .toList();
    }

    Optional<SharedEntry> unshare(Path path) {
        return forgetContentOf(shared.remove(path.toString()), path);
    }

    /** Drops the manifest with the last entry of a content. */
    private Optional<SharedEntry> forgetContentOf(byte[] former, Path path) {
        if (former == null) return Optional.empty();
        SharedEntry entry = CatalogueCodec.decodeShared(path.toString(), former);
        Integer left = sharers.computeIfPresent(entry.content(), (content, count) -> count > 1 ? count - 1 : null);
        if (left == null) manifests.remove(entry.content().toString());
        return Optional.of(entry);
    }

    Optional<Manifest> manifest(ContentId content) {
        if (content.layout().chunkCount() <= 1)
            return sharers.containsKey(content) ? Manifests.fromIdAlone(content) : Optional.empty();
        return Optional.ofNullable(manifests.get(content.toString())).map(hashes -> new Manifest(content, hashes));
    }

    Void download(DownloadEntry entry) {
        downloads.put(CatalogueCodec.downloadKey(entry.folder(), entry.name()), CatalogueCodec.encode(entry));
        return null;
    }

    List<DownloadEntry> downloads() {
        return downloads.entrySet().stream()
                .map(entry -> CatalogueCodec.decodeDownload(entry.getKey(), entry.getValue()))
                .toList();
    }

    boolean removeDownload(Path folder, String name) {
        return downloads.remove(CatalogueCodec.downloadKey(folder, name)) != null;
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(values.get(key));
    }

    Void value(String key, String value) {
        values.put(key, value);
        return null;
    }

    SortedMap<String, String> values(String prefix) {
        SortedMap<String, String> found = new TreeMap<>();
        Iterator<String> keys = values.keyIterator(prefix);
        while (keys.hasNext()) {
            String key = keys.next();
            if (!key.startsWith(prefix)) break;
            found.put(key, values.get(key));
        }
        return found;
    }

    void removeValue(String key) {
        values.remove(key);
    }

    /** Keeps the changes. @param toDisk whether to wait for the disk as well */
    void commit(boolean toDisk) {
        // One live page keeps all the room of the commit that wrote it. Moved pages must reach the disk.
        if (toDisk && ++syncs % SYNCS_PER_COMPACTION == 0) store.compact(MIN_FILL_PERCENT, MAX_COMPACTED_BYTES);
        store.commit();
        if (toDisk) store.sync();
    }

    boolean isClosed() {
        return store.isClosed();
    }

    /** Makes the file smaller too, where the disk lets it. */
    void close() {
        try {
            boolean isLarge = !store.isClosed() && store.getFileStore().size() >= MIN_COMPACTED_FILE_BYTES;
            store.close(isLarge ? COMPACTING_MILLIS : 0);
        } catch (MVStoreException e) {
            store.closeImmediately(); // as it was: every change was committed when it was made
        }
    }

    /** Closes without writing: what was not committed is lost, on purpose. */
    void abandon() {
        store.closeImmediately();
    }
}
