package dev.fileswarm.tracker.store;

import com.mongodb.MongoWriteConcernException;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a store acknowledges writes. A primary that only an arbiter keeps elected does not, but answers reads.
 *
 * <p>The probe deletes a document that does not exist. That changes nothing, but MongoDB first waits until a majority has all
 * earlier writes. Other failures are thrown.
 */
@NullMarked
public final class WriteProbe {
    public static final String NO_MAJORITY = "writes do not reach a majority of the MongoDB replica set;"
            + " check rs.status() for a secondary that is down or lagging";

    /** Below the timeouts of scrapes and health checks. */
    private static final int QUICK_SECONDS = 3;

    private WriteProbe() {}

    /** Waits as long as any other write. */
    public static boolean isAcknowledged(MongoDatabase store) {
        try {
            store.getCollection("probe").deleteOne(Filters.eq("probe"));
            return true;
        } catch (MongoWriteConcernException e) {
            return false;
        }
    }

    public static boolean isAcknowledgedQuickly(MongoDatabase store) {
        return isAcknowledged(
                store.withWriteConcern(store.getWriteConcern().withWTimeout(QUICK_SECONDS, TimeUnit.SECONDS)));
    }
}
