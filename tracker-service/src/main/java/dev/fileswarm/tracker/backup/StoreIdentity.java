package dev.fileswarm.tracker.backup;

import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import dev.fileswarm.tracker.store.StoreFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * Which cluster a store holds. During a restore, a placeholder without a key stands in for the cluster's identity, so that no
 * tracker of any release can start on the store or create a cluster in it.
 *
 * @param cluster the cluster's id; empty for a new store, and during a restore
 */
public record StoreIdentity(Optional<String> cluster, boolean isHalfRestored, int format) {
    static final String COLLECTION = "cluster";
    static final BsonString ID = new BsonString("identity");
    static final String RESTORING = "restoring";

    private static final String CLUSTER_ID = "trackerId";

    public static StoreIdentity read(MongoDatabase store) {
        BsonDocument found = store.getCollection(COLLECTION, BsonDocument.class)
                .find(Filters.eq(ID))
                .first();
        return of(found == null ? new BsonDocument() : found);
    }

    public static boolean isIdentity(String collection, BsonDocument document) {
        return collection.equals(COLLECTION) && ID.equals(document.get("_id"));
    }

    public static StoreIdentity of(BsonDocument identity) {
        return new StoreIdentity(
                Optional.ofNullable(identity.get(CLUSTER_ID)).map(StoreIdentity::text),
                identity.containsKey(RESTORING),
                StoreFormat.of(identity));
    }

    /** Backups and start-up checks also read stores that have not been migrated, in which the id is a string. */
    private static String text(BsonValue id) {
        return id.isString()
                ? id.asString().getValue()
                : new String(id.asBinary().getData(), StandardCharsets.UTF_8);
    }
}
