package dev.fileswarm.tracker.store;

import com.mongodb.MongoCommandException;
import java.util.List;
import org.bson.Document;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.dao.DataAccessException;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.stereotype.Component;

/** Makes every contributed index before the tracker answers; several trackers may do so at once. */
@Component
class IndexInitializer implements InitializingBean {
    private static final Logger LOG = LoggerFactory.getLogger(IndexInitializer.class);

    /**
     * What is removed stays in WiredTiger's page until that has grown to this size, of 5 or 10 MB unless said otherwise. Each
     * read steps over it until then, and waits while it is cleared out.
     */
    private static final Document SMALL_PAGES =
            new Document("wiredTiger", new Document("configString", "memory_page_max=1M"));

    private final MongoOperations mongo;
    private final List<StoreIndexes> contributions;

    IndexInitializer(MongoOperations mongo, List<StoreIndexes> contributions) {
        this.mongo = mongo;
        this.contributions = contributions;
    }

    @Override
    public void afterPropertiesSet() {
        contributions.forEach(contribution -> contribution.churning().forEach(this::createWithSmallPages));
        contributions.stream()
                .flatMap(contribution -> contribution.indexes().stream())
                .forEach(wanted -> mongo.indexOps(wanted.collection()).createIndex(wanted.index()));
    }

    private void createWithSmallPages(String collection) {
        if (mongo.collectionExists(collection)) return;
        try {
            mongo.executeCommand(new Document("create", collection)
                    .append("storageEngine", SMALL_PAGES)
                    .append("indexOptionDefaults", new Document("storageEngine", SMALL_PAGES)));
        } catch (DataAccessException e) {
            if (!(e.getCause() instanceof MongoCommandException)) throw e;
            LOG.debug("Another tracker made {} first, or this store lets nobody choose its pages", collection, e);
        }
    }
}
