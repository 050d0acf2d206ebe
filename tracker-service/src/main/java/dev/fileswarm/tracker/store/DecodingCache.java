package dev.fileswarm.tracker.store;

import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.fileswarm.tracker.shared.Caches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.bson.BsonBinaryReader;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DecoderContext;
import org.bson.codecs.DocumentCodec;
import org.bson.conversions.Bson;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.mongodb.core.MongoOperations;

/**
 * Reads immutable entities, and decodes only those whose bytes are new, since decoding takes longer than the query. It asks the store
 * each time, so it is never stale. Thread-safe.
 */
@NullMarked
public final class DecodingCache<T> {
    private static final int MAX_BYTES = 4 << 20;
    private static final int BATCH = 5_000;

    private final MongoOperations mongo;
    private final Class<T> type;
    private final LoadingCache<ByteBuffer, T> decoded;

    public DecodingCache(MongoOperations mongo, Class<T> type) {
        this.mongo = mongo;
        this.type = type;
        this.decoded = Caches.builder()
                .maximumWeight(MAX_BYTES)
                .weigher((ByteBuffer bytes, T _) -> bytes.capacity())
                .build(this::decode);
    }

    public List<T> find(Bson which) {
        return Objects.requireNonNull(mongo.execute(
                type,
                collection -> collection
                        .find(which, RawBsonDocument.class)
                        .batchSize(BATCH)
                        .map(raw -> decoded.get(bytesOf(raw)))
                        .into(new ArrayList<>())));
    }

    /** A copy, because the document may share its array with the whole answer. */
    private static ByteBuffer bytesOf(RawBsonDocument raw) {
        ByteBuffer bytes = raw.getByteBuffer().asNIO();
        return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    }

    private T decode(ByteBuffer bytes) {
        try (BsonBinaryReader reader = new BsonBinaryReader(bytes.duplicate())) {
            Document document =
                    new DocumentCodec().decode(reader, DecoderContext.builder().build());
            return mongo.getConverter().read(type, document);
        }
    }
}
