package dev.fileswarm.tracker.store;

import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The read and write concerns of every client of the store. */
@NullMarked
public final class Durability {
    /** Below the read timeout, which would leave the write waiting on the server, and make the driver repeat it. */
    private static final int WRITE_TIMEOUT_MILLIS = 10_000;

    private Durability() {}

    /** Apply this after the connection string, so that no URI weakens it. The URI's {@code wtimeoutMS} is kept. */
    public static void applyTo(MongoClientSettings.Builder settings) {
        int timeoutMillis = Objects.requireNonNullElse(
                settings.build().getWriteConcern().getWTimeout(TimeUnit.MILLISECONDS), WRITE_TIMEOUT_MILLIS);
        settings.writeConcern(
                        WriteConcern.MAJORITY.withJournal(true).withWTimeout(timeoutMillis, TimeUnit.MILLISECONDS))
                .readConcern(ReadConcern.MAJORITY)
                .readPreference(ReadPreference.primary());
    }
}
