package dev.fileswarm.tracker.peer;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.tracker.store.Upsert;
import org.bson.Document;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.scheduling.annotation.Scheduled;

/** A counter that all trackers of a store share. Heartbeats carry it, so that agents notice a change without an event. */
@NullMarked
public abstract class SharedVersion {
    private static final String COLLECTION = "cluster";
    private static final String VERSION = "version";
    private static final long REFRESH_MILLIS = 1_000;

    private final MongoOperations mongo;
    private final Query document;
    private volatile long current;

    SharedVersion(MongoOperations mongo, String id) {
        this.mongo = mongo;
        this.document = Query.query(where("_id").is(id));
    }

    public void change() {
        Upsert.run(() -> mongo.upsert(document, new Update().inc(VERSION, 1L), COLLECTION));
        look();
    }

    long current() {
        return current;
    }

    /** Picks up the changes of other trackers. */
    @Scheduled(fixedDelay = REFRESH_MILLIS)
    synchronized void look() {
        try {
            Document stored = mongo.findOne(document, Document.class, COLLECTION);
            if (stored != null) current = stored.get(VERSION, Number.class).longValue();
        } catch (RuntimeException e) {
            // Requests report a store outage, and the next run tries again.
        }
    }
}
