package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.github.benmanes.caffeine.cache.Cache;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.shared.Caches;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.conversions.Bson;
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

    private static final int MAX_CACHED = 100;

    /** Records with many names. Every request of a subscriber needs one, so it is decoded once for each revision. */
    private final Cache<String, RolloutDocument> large =
            Caches.builder().maximumSize(MAX_CACHED).build();

    private final MongoOperations mongo;

    RolloutStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return Stream.of("phase", "stuck")
                .map(field -> StoreIndexes.on(ROLLOUTS, new Index(field, Sort.Direction.ASC)))
                .toList();
    }

    Optional<RolloutDocument> find(TagId id) {
        return Optional.ofNullable(findAll(List.of(id)).get(id.key()));
    }

    /** The records that exist, by {@link TagId#key}. */
    Map<String, RolloutDocument> findAll(Collection<TagId> ids) {
        List<String> keys = ids.stream().map(TagId::key).distinct().toList();
        Map<String, RolloutDocument> found = new HashMap<>(large.getAllPresent(keys));
        found.values().removeIf(cached -> !isCurrent(cached));
        List<String> missing =
                keys.stream().filter(key -> !found.containsKey(key)).toList();
        if (missing.isEmpty()) return found;
        large.invalidateAll(missing);
        for (RolloutDocument read : Plain.find(mongo, RolloutDocument.class, Filters.in("_id", missing))) {
            found.put(read.id(), read);
            if (read.required().size() > Backlog.SMALL_ROLLOUT) large.put(read.id(), read);
        }
        return found;
    }

    /** Whether the store still has this revision. */
    boolean isCurrent(RolloutDocument read) {
        Bson same = Filters.and(
                Filters.eq("_id", read.id()),
                Filters.eq("counter", read.counter()),
                Filters.eq("revision", read.revision()));
        return Objects.requireNonNull(mongo.execute(
                ROLLOUTS,
                all -> all.find(same).projection(Projections.include("_id")).first() != null));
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
        return values(query, "_id", String.class).map(TagId::parse).toList();
    }

    private <T> Stream<T> values(Query query, String field, Class<T> type) {
        query.fields().include(field);
        return mongo.find(query, org.bson.Document.class, ROLLOUTS).stream().map(found -> found.get(field, type));
    }

    /** The counters of the halted moves, by {@link TagId#key}. */
    Map<String, Long> haltedCounters() {
        Query halted = Query.query(where("phase").is(Phase.HALTED.name()));
        halted.fields().include("counter");
        return mongo.find(halted, org.bson.Document.class, ROLLOUTS).stream()
                .collect(Collectors.toMap(
                        found -> found.getString("_id"), found -> found.getLong("counter"), Math::max));
    }

    long countIn(Phase phase) {
        return mongo.count(Query.query(where("phase").is(phase.name())), ROLLOUTS);
    }

    /** When the oldest rollout in a phase started, among those that have an online subscriber and are not soaking. */
    Optional<Instant> oldestStartIn(Phase phase) {
        return values(
                        Query.query(where("phase")
                                .is(phase.name())
                                .and("idle")
                                .ne(true)
                                .and("soak.countedToMillis")
                                .exists(false)),
                        "startedAt",
                        Date.class)
                .map(Date::toInstant)
                .min(Comparator.naturalOrder());
    }

    /** The soaks that are running or standing still. */
    List<Soak> soaks() {
        return values(
                        Query.query(where("phase")
                                .is(Phase.CANARY.name())
                                .and("soak")
                                .exists(true)),
                        "soak",
                        org.bson.Document.class)
                .map(soak -> mongo.getConverter().read(Soak.class, soak))
                .toList();
    }

    long countStuckSubscribers() {
        return values(Query.query(where("stuck").gt(0)), "stuck", Integer.class)
                .mapToLong(Integer::longValue)
                .sum();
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
