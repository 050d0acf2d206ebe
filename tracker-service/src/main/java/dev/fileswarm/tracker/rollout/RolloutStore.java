package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.model.Filters;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Reads and writes the records of rollouts. Every write is conditional, so any number of trackers may share the store. */
@Repository
class RolloutStore implements StoreIndexes {
    static final String ROLLOUTS = "rollouts";

    private final MongoOperations mongo;

    RolloutStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(ROLLOUTS, new Index("phase", Sort.Direction.ASC)));
    }

    Optional<RolloutDocument> find(TagId id) {
        return Optional.ofNullable(mongo.findById(id.key(), RolloutDocument.class));
    }

    /** The records that exist, by {@link TagId#key}. */
    Map<String, RolloutDocument> findAll(Collection<TagId> ids) {
        if (ids.isEmpty()) return Map.of();
        List<String> keys = ids.stream().map(TagId::key).distinct().toList();
        return Plain.find(mongo, RolloutDocument.class, Filters.in("_id", keys)).stream()
                .collect(Collectors.toMap(RolloutDocument::id, Function.identity()));
    }

    List<TagId> ids() {
        return idsOf(new Query());
    }

    /** The gated rollouts that have an online subscriber. The others cannot advance until one arrives. */
    List<TagId> activeIds() {
        List<String> gated = Stream.of(Phase.values())
                .filter(Phase::isGated)
                .map(Phase::name)
                .toList();
        return idsOf(Query.query(where("phase").in(gated).and("idle").ne(true)));
    }

    private List<TagId> idsOf(Query query) {
        query.fields().include("_id");
        return mongo.find(query, org.bson.Document.class, ROLLOUTS).stream()
                .map(found -> TagId.parse(found.getString("_id")))
                .toList();
    }

    long countIn(Phase phase) {
        return mongo.count(Query.query(where("phase").is(phase.name())), ROLLOUTS);
    }

    /** Stores a record. Returns false if the store no longer has what was read. */
    boolean compareAndSet(@Nullable RolloutDocument read, RolloutDocument next) {
        if (read == null)
            return BulkInsert.missingEntities(mongo, ROLLOUTS, List.of(next)).isEmpty();
        return mongo.replace(unchanged(read), next).getMatchedCount() > 0;
    }

    /** Does nothing if the record has changed since it was read. */
    void delete(RolloutDocument read) {
        mongo.remove(unchanged(read), ROLLOUTS);
    }

    private static Query unchanged(RolloutDocument read) {
        return Query.query(where("_id")
                .is(read.id())
                .and("counter")
                .is(read.counter())
                .and("revision")
                .is(read.revision()));
    }
}
