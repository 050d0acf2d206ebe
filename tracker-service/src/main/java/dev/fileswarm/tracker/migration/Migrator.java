package dev.fileswarm.tracker.migration;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.fileswarm.tracker.store.StoreFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.stereotype.Component;

/**
 * Runs the {@link Migrations} that a store lacks, before Spring hands the store to any bean. It raises the store's format after each
 * one, so a start after a kill repeats only the unfinished one. There is no lock: trackers that start together each run them.
 */
@Component
class Migrator implements BeanPostProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(Migrator.class);

    /** Replaces the read timeout, which a pass through a large collection exceeds. */
    private static final int TIMEOUT_MINUTES = 30;

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof MongoDatabaseFactory store) migrate(store.getMongoDatabase(), Migrations.ALL);
        return bean;
    }

    static void migrate(MongoDatabase store, List<Consumer<MongoDatabase>> migrations) {
        MongoCollection<BsonDocument> cluster = store.getCollection(Migrations.CLUSTER, BsonDocument.class);
        BsonDocument identity = cluster.find(Filters.eq(Migrations.IDENTITY)).first();
        if (identity == null) return; // a new store

        int found = StoreFormat.of(identity);
        StoreFormat.requireKnown(found, "the store");
        if (found < migrations.size()) LOG.info("Migrating the store from format {} to {}.", found, migrations.size());
        for (int format = found; format < migrations.size(); format++) {
            migrations.get(format).accept(store.withTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES));
            cluster.updateOne(Filters.eq(Migrations.IDENTITY), Updates.max(StoreFormat.FIELD, format + 1));
        }
    }
}
