package dev.fileswarm.tracker.store;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bson.Document;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.stereotype.Component;

/**
 * Compares this tracker's clock with the store's. Leases and ages are written by one tracker and judged by others, so one
 * whose clock is off must neither end nor remove anything because of the time.
 */
@Component
public class StoreClock {
    private static final Logger LOG = LoggerFactory.getLogger(StoreClock.class);

    private final MongoOperations mongo;
    private final Clock clock;
    private final Duration maxSkew;
    private volatile boolean agreed = true;

    StoreClock(MongoOperations mongo, Clock clock, @Value("${fileswarm.store.max-clock-skew}") Duration maxSkew) {
        this.mongo = mongo;
        this.clock = clock;
        this.maxSkew = maxSkew;
    }

    /** Whether the two are close enough now; asks the store, and throws when it does not answer. */
    public boolean agrees() {
        Duration skew = skew();
        boolean agrees = isSmall(skew);
        if (agreed && !agrees)
            LOG.warn(
                    "This machine's clock differs from the store's by {} ms. Offline events and cleanup are"
                            + " suspended until they agree. Check NTP.",
                    skew.toMillis());
        agreed = agrees;
        return agrees;
    }

    public boolean isSmall(Duration skew) {
        return skew.abs().compareTo(maxSkew) <= 0;
    }

    /** How far the store's is ahead; zero where it does not tell its time. */
    public Duration skew() {
        Instant before = clock.instant();
        // The old spelling of "hello": every server knows it, and the embedded store nothing else.
        Date told = mongo.executeCommand(new Document("isMaster", 1)).get("localTime", Date.class);
        Instant after = clock.instant();
        if (told == null) return Duration.ZERO;
        // It was read somewhere between the two, so only what lies outside of both counts.
        Instant store = told.toInstant();
        if (store.isBefore(before)) return Duration.between(before, store);
        return store.isAfter(after) ? Duration.between(after, store) : Duration.ZERO;
    }
}
