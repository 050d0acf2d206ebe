package dev.fileswarm.tracker.embedded;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.wire.bson.BsonEncoder;
import dev.fileswarm.protocol.TrackerFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Works on the folder of an embedded store without running the store. */
@NullMarked
public record StoreFiles(Path folder) {
    /**
     * Passes each document of a database to the action, with its collection. All are from one moment, also if the store is running:
     * it only appends to the file that is open here. Only the ids are held in memory. A missing store has no documents.
     */
    public void forEachDocument(String database, BiConsumer<String, RawBsonDocument> action) throws IOException {
        if (Files.notExists(journal())) return;
        try (FileChannel channel = FileChannel.open(journal())) {
            Map<Long, String> current = findCurrentPuts(channel, database + ".");
            AtomicLong position = new AtomicLong();
            JournalReader.read(journal(), channel, effect -> {
                String collection = current.get(position.incrementAndGet());
                if (collection != null && effect instanceof Effect.Put put)
                    action.accept(collection, new RawBsonDocument(encode(put.after())));
            });
        }
    }

    /** Throws if a process has the store open. */
    public void requireStopped() {
        StoreFolder.open(folder, new Disk()).close();
    }

    /** Empties a stopped store by renaming its journal, and returns the new path. */
    public Path setAside() throws IOException {
        Disk disk = new Disk();
        try (StoreFolder _ = StoreFolder.open(folder, disk)) {
            Path aside = Files.createTempFile(folder, "former-", ".journal");
            disk.replace(journal(), aside);
            return aside;
        }
    }

    /** Returns the collection of each put that nothing has superseded, by its position among the journal's effects. */
    private Map<Long, String> findCurrentPuts(FileChannel channel, String prefix) throws IOException {
        Map<String, Map<ByteBuffer, Long>> namespaces = new HashMap<>();
        AtomicLong position = new AtomicLong();
        JournalReader.read(journal(), channel, effect -> {
            position.incrementAndGet();
            Map<ByteBuffer, Long> puts = namespaces.computeIfAbsent(effect.namespace(), _ -> new HashMap<>());
            switch (effect) {
                case Effect.Put put -> puts.put(key(put.after().get("_id")), position.get());
                case Effect.Removed removed -> puts.remove(key(removed.id()));
                case Effect.CollectionDropped _ -> puts.clear();
                case Effect.CollectionRenamed renamed -> {
                    namespaces.remove(renamed.namespace());
                    namespaces.put(renamed.newNamespace(), puts);
                }
                case Effect.IndexMade _, Effect.IndexDropped _ -> {}
            }
        });
        Map<Long, String> current = new HashMap<>();
        namespaces.forEach((namespace, puts) -> {
            if (!namespace.startsWith(prefix)) return;
            String collection = namespace.substring(prefix.length());
            puts.values().forEach(put -> current.put(put, collection));
        });
        return current;
    }

    private static ByteBuffer key(@Nullable Object id) {
        return ByteBuffer.wrap(encode(new Document("", id)));
    }

    private static byte[] encode(Document document) {
        ByteBuf buffer = Unpooled.buffer();
        BsonEncoder.encodeDocument(document, buffer);
        return ByteBufUtil.getBytes(buffer);
    }

    private Path journal() {
        return TrackerFile.JOURNAL.in(folder);
    }
}
