package dev.fileswarm.agent.download.reader;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Small files that the cache keeps whole, in one folder and named by their ids. Unlike cached chunks, they are not announced one by one.
 * Nothing is synced, so a file of an earlier run is hashed before its first use. Thread-safe.
 */
public final class CachedFiles implements FileSource {
    /** For all folders of one cache together. */
    public static final long MAX_FILES = ChunkCache.MAX_GUESTS;

    private static final Logger log = LoggerFactory.getLogger(CachedFiles.class);

    private final ChunkCache cache;
    private final Path folder;
    private final Map<ContentId, Item> items = new ConcurrentHashMap<>();

    private final class Item implements ChunkCache.Guest {
        private final ContentId id;
        private volatile boolean isChecked;

        Item(ContentId id, boolean isChecked) {
            this.id = id;
            this.isChecked = isChecked;
        }

        @Override
        public long sizeBytes() {
            return DiskRoom.footprintOf(id.sizeBytes());
        }

        @Override
        public void delete() {
            items.remove(id, this);
            if (!fileOf(id).toFile().delete()) log.debug("{} is not deleted", fileOf(id));
        }
    }

    CachedFiles(ChunkCache cache, Path folder) {
        this.cache = cache;
        this.folder = folder;
        for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            try {
                add(new Item(ContentId.parse(name), /* isChecked= */ false));
            } catch (InvalidValue.OfContentId e) {
                log.info("ignoring {} in {}, whose name is not a content id", name, folder);
            }
        }
    }

    private Path fileOf(ContentId id) {
        return folder.resolve(id.toString());
    }

    private void add(Item item) {
        if (items.putIfAbsent(item.id, item) == null) cache.admit(item);
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    @Override
    public Optional<FileBytes> find(ContentId id) {
        Item item = items.get(id);
        if (item == null) return Optional.empty();
        FileBytes bytes = FileBytes.of(fileOf(id));
        try {
            if (!item.isChecked && !bytes.has(id)) {
                cache.evict(item);
                return Optional.empty();
            }
        } catch (IOException interrupted) {
            return Optional.empty();
        }
        item.isChecked = true;
        cache.noteUse(item);
        return Optional.of(bytes);
    }

    /** Keeps verified bytes. A failure costs only the copy. A reader of the same file sees the same bytes throughout. */
    public void put(ContentId id, ByteBuffer bytes) {
        try {
            if (!Files.isDirectory(folder)) Files.createDirectories(folder);
            try (SteadyFile file = SteadyFile.openOrCreate(fileOf(id))) {
                file.write(bytes.duplicate(), 0);
            }
            add(new Item(id, /* isChecked= */ true));
        } catch (IOException e) {
            log.debug("cannot cache {}: {}", id.shortForm(), e.toString());
            new Item(id, /* isChecked= */ false).delete();
        }
    }
}
