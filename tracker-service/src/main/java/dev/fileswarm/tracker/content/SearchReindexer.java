package dev.fileswarm.tracker.content;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.SweepPace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Updates the search terms that older trackers stored, in every collection that has an index on them.
 *
 * <p>Each tracker makes one pass in the background after it starts. The store has no "done" marker, because older trackers
 * keep writing during a rolling upgrade: the pass of the last upgraded tracker covers those writes.
 */
@NullMarked
@Component
class SearchReindexer {
    static final int PAGE_SIZE = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(SearchReindexer.class);
    private static final String NAME = "name";
    private static final String TERMS = "words";

    private final MongoOperations mongo;
    private final SweepPace pace;

    /** The last id that was checked, for each collection whose pass is incomplete. */
    private final Map<String, String> pending = new ConcurrentSkipListMap<>();

    SearchReindexer(MongoOperations mongo, List<StoreIndexes> contributions, SweepPace pace) {
        this.mongo = mongo;
        this.pace = pace;
        contributions.stream()
                .flatMap(contribution -> contribution.indexes().stream())
                .filter(index -> index.index().getIndexKeys().containsKey(TERMS))
                .forEach(index -> pending.put(index.collection(), ""));
    }

    /** Continues the pass, which only a store failure or shutdown interrupts. */
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void resume() {
        try {
            for (String collection : pending.keySet()) {
                while (reindexNextPage(collection)) {
                    if (!pace.rest()) return;
                }
            }
        } catch (RuntimeException e) {
            LOG.debug("Updating search terms failed and will be resumed", e);
        }
    }

    /** Returns whether more documents follow. */
    private boolean reindexNextPage(String name) {
        MongoCollection<Document> collection = mongo.getCollection(name);
        List<Document> page = OneAnswer.of(
                        PAGE_SIZE, collection.find(Filters.gt("_id", pending.getOrDefault(name, ""))))
                .projection(Projections.include(NAME, TERMS))
                .sort(Sorts.ascending("_id"))
                .into(new ArrayList<>());

        List<UpdateOneModel<Document>> updates = new ArrayList<>();
        for (Document document : page) {
            List<String> terms = SearchTerms.ofName(document.getString(NAME));
            if (!document.getList(TERMS, String.class, List.of()).containsAll(terms))
                updates.add(new UpdateOneModel<>(Filters.eq(document.getString("_id")), Updates.set(TERMS, terms)));
        }
        if (!updates.isEmpty()) collection.bulkWrite(updates);

        boolean more = page.size() == PAGE_SIZE;
        if (more) pending.put(name, page.getLast().getString("_id"));
        else pending.remove(name);
        return more;
    }
}
