package dev.fileswarm.tracker.store;

import com.mongodb.client.FindIterable;
import org.springframework.data.mongodb.core.query.Query;

/**
 * Pages that come whole with the store's first answer, which has 101 documents unless it is told another number. The rest
 * would cost a second round trip.
 */
public final class OneAnswer {
    private OneAnswer() {}

    /** The first so many. */
    public static Query of(int count, Query query) {
        return query.limit(count).cursorBatchSize(count);
    }

    /** The first so many. */
    public static <T> FindIterable<T> of(int count, FindIterable<T> found) {
        return found.limit(count).batchSize(count);
    }
}
