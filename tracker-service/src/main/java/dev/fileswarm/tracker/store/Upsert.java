package dev.fileswarm.tracker.store;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoWriteException;
import com.mongodb.WriteError;

/**
 * Changes what is there and inserts what is not. Of two that find a document missing at the same moment, MongoDB may refuse the
 * second with a duplicate key; at its next try it finds the document and changes it.
 */
public final class Upsert {
    /** A third is for a document that was removed and inserted again in between. */
    private static final int TRIES = 3;

    private Upsert() {}

    /** @param upserts one, or a bulk of such as do no harm when they are done twice */
    public static void run(Runnable upserts) {
        for (int tried = 1; ; tried++) {
            try {
                upserts.run();
                return;
            } catch (RuntimeException e) {
                if (tried == TRIES || !lostRace(e)) throw e;
            }
        }
    }

    private static boolean lostRace(Throwable failure) {
        return switch (failure) {
            case null -> false;
            case MongoWriteException one -> isDuplicate(one.getError());
            case MongoBulkWriteException bulk -> bulk.getWriteErrors().stream().anyMatch(Upsert::isDuplicate);
            default -> lostRace(failure.getCause());
        };
    }

    private static boolean isDuplicate(WriteError error) {
        return error.getCategory() == ErrorCategory.DUPLICATE_KEY;
    }
}
