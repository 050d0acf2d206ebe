package dev.fileswarm.tracker.artifact;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.model.Filters;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.DecodingCache;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Reads and updates artifacts. Every update is one conditional write, so any number of trackers may share the store. */
@Repository
class ArtifactStore implements StoreIndexes {
    static final String ARTIFACTS = "artifacts";

    /** Keeps a query far below the 16 MiB that MongoDB allows. */
    static final int VALUES_PER_QUERY = 5_000;

    private final MongoOperations mongo;
    private final DecodingCache<ArtifactDocument> documents;
    private final ApplicationEventPublisher events;

    /**
     * Selects artifacts. A field that is null matches everything.
     *
     * @param words each must be the start of a word of the name
     */
    record Filter(
            List<String> words,
            @Nullable String name,
            @Nullable PeerName owner) {}

    ArtifactStore(MongoOperations mongo, ApplicationEventPublisher events) {
        this.mongo = mongo;
        this.documents = new DecodingCache<>(mongo, ArtifactDocument.class);
        this.events = events;
    }

    @Override
    public List<On> indexes() {
        return Stream.of("owner", "name", "words", "member")
                .map(field -> StoreIndexes.on(ARTIFACTS, new Index(field, Sort.Direction.ASC)))
                .toList();
    }

    /** The stored state, or that of an unused name. */
    ArtifactDocument get(ArtifactId id) {
        ArtifactDocument stored = mongo.findById(ArtifactIds.key(id), ArtifactDocument.class);
        return stored == null ? ArtifactDocument.unused(id) : stored;
    }

    /** Artifacts other than tombstones, in the order of their ids. */
    List<ArtifactDocument> page(Filter filter, @Nullable String after, int count) {
        Query query = Query.query(where("member").ne(ArtifactDocument.NOBODY));
        if (filter.name() != null) query.addCriteria(where("name").is(filter.name()));
        if (filter.owner() != null)
            query.addCriteria(where("owner").is(filter.owner().lowerCase()));
        if (!filter.words().isEmpty()) {
            // A word has only letters and digits, so it needs no quoting in a regular expression.
            query.addCriteria(new Criteria()
                    .andOperator(filter.words().stream()
                            .map(word -> where("words").regex("^" + word))
                            .toList()));
        }
        if (after != null) query.addCriteria(where("id").gt(after));
        return mongo.find(OneAnswer.of(count, query.with(Sort.by("id"))), ArtifactDocument.class);
    }

    /** The artifacts, tombstones included, that have one of the values in an indexed field. */
    List<ArtifactDocument> withAny(String field, Stream<String> values) {
        return values.distinct()
                .gather(Gatherers.windowFixed(VALUES_PER_QUERY))
                .flatMap(some -> mongo.find(Query.query(where(field).in(some)), ArtifactDocument.class).stream())
                .toList();
    }

    /** Includes tombstones. */
    List<ArtifactDocument> all() {
        return documents.find(Filters.empty());
    }

    long countOf(String member) {
        return mongo.count(Query.query(where("member").is(member)), ArtifactDocument.class);
    }

    List<ArtifactDocument> ofMember(String member) {
        return mongo.find(Query.query(where("member").is(member)), ArtifactDocument.class);
    }

    /** The memberships that own an artifact. */
    List<String> members() {
        return mongo.findDistinct(new Query(), "member", ArtifactDocument.class, String.class).stream()
                .filter(member -> !member.equals(ArtifactDocument.NOBODY))
                .toList();
    }

    /** Applies a change to the current state and returns the result. The change is repeated if another update came between. */
    ArtifactDocument update(ArtifactId id, UnaryOperator<ArtifactDocument> change) {
        return update(id, change, _ -> {});
    }

    /** The same with a listener, which hears of the written state before the rollouts do. */
    ArtifactDocument update(
            ArtifactId id, UnaryOperator<ArtifactDocument> change, Consumer<ArtifactDocument> listener) {
        while (true) {
            ArtifactDocument read = get(id);
            ArtifactDocument changed = change.apply(read);
            if (changed.equals(read) || replace(read, changed, listener)) return changed;
        }
    }

    /** Stores a new state. Returns false if the artifact has changed since it was read. */
    boolean replace(ArtifactDocument read, ArtifactDocument changed) {
        return replace(read, changed, _ -> {});
    }

    private boolean replace(ArtifactDocument read, ArtifactDocument changed, Consumer<ArtifactDocument> listener) {
        List<TagId> affected = Stream.concat(read.tags().stream(), changed.tags().stream())
                .map(TagMove::name)
                .distinct()
                .filter(tag -> !read.tag(tag).equals(changed.tag(tag)))
                .map(tag -> new TagId(read.artifactId(), tag))
                .toList();
        affected.stream()
                .filter(tag -> read.tag(tag.name()).isPresent()
                        && changed.tag(tag.name()).isPresent())
                .forEach(tag -> events.publishEvent(new TagMoving(tag)));
        if (!compareAndSet(read, changed)) return false;
        listener.accept(changed);
        affected.forEach(tag -> events.publishEvent(new TagChanged(tag)));
        return true;
    }

    private boolean compareAndSet(ArtifactDocument read, ArtifactDocument changed) {
        ArtifactDocument next = changed.withNextRevision();
        if (read.lastNumber() == 0
                && BulkInsert.missingEntities(mongo, ARTIFACTS, List.of(next)).isEmpty()) return true;
        Query unchanged = Query.query(where("_id").is(read.id()).and("revision").is(read.revision()));
        return mongo.replace(unchanged, next).getMatchedCount() > 0;
    }
}
