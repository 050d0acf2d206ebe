package dev.fileswarm.tracker.store;

import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.jspecify.annotations.NullMarked;

/** The number of the store's format. It is a field of the cluster's identity, so every backup and copy of the store carries it. */
@NullMarked
public final class StoreFormat {
    /** The number of migrations. A new store starts with it. */
    public static final int CURRENT = 8;

    public static final String FIELD = "format";

    private StoreFormat() {}

    /** A store from before the first migration has format 0. */
    public static int of(BsonDocument identity) {
        return identity.getNumber(FIELD, new BsonInt32(0)).intValue();
    }

    /** Fails for the format of a later release. The message names the store or the backup as {@code source}. */
    public static void requireKnown(int format, String source) {
        if (format > CURRENT)
            throw new TooNew(
                    "%s has format %d from a later release, but this tracker knows formats up to %d; upgrade the tracker"
                            .formatted(source, format, CURRENT));
    }

    /** The message is one line for the operator. */
    public static final class TooNew extends RuntimeException {
        private TooNew(String message) {
            super(message);
        }
    }
}
