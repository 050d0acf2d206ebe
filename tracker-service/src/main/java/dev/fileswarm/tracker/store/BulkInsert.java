package dev.fileswarm.tracker.store;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.bulk.BulkWriteError;
import com.mongodb.client.model.InsertManyOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bson.Document;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.mongodb.core.MongoOperations;

/** Inserts documents whose ids say the same wherever they are made, and tells which were there. */
public final class BulkInsert {
    private static final int DUPLICATE_KEY = 11_000;

    private BulkInsert() {}

    /**
     * Inserts one entity. Unlike the driver's own way for one, which tells of a duplicate and keeps quiet about too few servers having
     * it, so that a caller would rely on what may be rolled back, and not find it.
     *
     * @throws DuplicateKeyException if one with its id is there, durably
     */
    public static <T> T one(MongoOperations mongo, T entity) {
        String collection = mongo.getCollectionName(entity.getClass());
        if (missingEntities(mongo, collection, List.of(entity)).isEmpty()) return entity;
        throw new DuplicateKeyException("its id is taken in " + collection);
    }

    /** {@link #missing} for what Spring Data maps. */
    public static Set<String> missingEntities(MongoOperations mongo, String collection, List<?> entities) {
        return missing(
                mongo,
                collection,
                entities.stream().map(entity -> toDocument(mongo, entity)).toList());
    }

    private static Document toDocument(MongoOperations mongo, Object entity) {
        Document document = new Document();
        mongo.getConverter().write(entity, document);
        return document;
    }

    /** Inserts those that are not there, and returns the ids of those that are: they stay as they are. */
    public static Set<String> missing(MongoOperations mongo, String collection, List<Document> documents) {
        if (documents.isEmpty()) return Set.of();
        try {
            mongo.getCollection(collection).insertMany(documents, new InsertManyOptions().ordered(false));
            return Set.of();
        } catch (MongoBulkWriteException e) {
            // They are there, but not yet where they survive the loss of a server.
            if (e.getWriteConcernError() != null) throw e;
            Set<String> present = new HashSet<>();
            for (BulkWriteError error : e.getWriteErrors()) {
                if (error.getCode() != DUPLICATE_KEY) throw e;
                present.add(documents.get(error.getIndex()).getString("_id"));
            }
            return present;
        }
    }
}
