package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagMoving;
import dev.fileswarm.tracker.store.BulkInsert;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Component;

/** Keeps each tag's recent moves and their outcomes. Every write is conditional, so any number of trackers may share the store. */
@Component
class MoveHistory {
    private final MongoOperations mongo;
    private final Reconciler reconciler;
    private final TagLookup tags;

    private record Updated(
            CurrentTag tag,
            List<RecordedMove> moves,
            @Nullable Long soakRemainingSeconds) {}

    MoveHistory(MongoOperations mongo, Reconciler reconciler, TagLookup tags) {
        this.mongo = mongo;
        this.reconciler = reconciler;
        this.tags = tags;
    }

    /** The tag's moves, newest first. */
    List<MoveView> list(TagId id) {
        Updated history = update(id).orElseThrow(() -> tags.notFound(id));
        Set<Long> existing = tags.existingVersions(
                history.tag(),
                history.moves().stream().map(one -> one.move().number()).toList());
        return history.moves().stream()
                .map(one -> MoveView.of(
                        one,
                        history.tag().id().artifact().owner(),
                        !existing.contains(one.move().number()),
                        one.move().counter() == history.tag().counter() ? history.soakRemainingSeconds() : null))
                .toList();
    }

    /** The versions of the good moves as last recorded, newest first. */
    Stream<Long> goodVersions(TagId id) {
        HistoryDocument history = mongo.findById(id.key(), HistoryDocument.class);
        if (history == null) return Stream.empty();
        return history.moves().stream()
                .filter(one -> one.outcome() == Outcome.GOOD)
                .map(one -> one.move().number())
                .distinct();
    }

    /** The last chance to record a move. A failure here fails the request, before the move is lost. */
    @EventListener
    void on(TagMoving event) {
        record(event.id());
    }

    /** Brings a tag's history up to date with its rollout. Does nothing if the tag does not exist. */
    void record(TagId id) {
        update(id);
    }

    void delete(TagId id) {
        mongo.remove(Query.query(where("_id").is(id.key())), HistoryDocument.class);
    }

    private Optional<Updated> update(TagId id) {
        while (true) {
            // The history is read first, so that what replaces it is never derived from older data.
            HistoryDocument stored = mongo.findById(id.key(), HistoryDocument.class);
            Rollout rollout = reconciler.reconcile(id).orElse(null);
            if (rollout == null) return Optional.empty();
            HistoryDocument next =
                    (stored == null ? new HistoryDocument(id.key(), 0, List.of()) : stored).with(rollout);
            if (next.equals(stored) || compareAndSet(stored, next.withNextRevision()))
                return Optional.of(new Updated(rollout.tag(), next.moves(), rollout.soakRemainingSeconds()));
        }
    }

    private boolean compareAndSet(@Nullable HistoryDocument read, HistoryDocument next) {
        if (read == null)
            return BulkInsert.missingEntities(mongo, HistoryDocument.COLLECTION, List.of(next))
                    .isEmpty();
        Query unchanged = Query.query(where("_id").is(read.id()).and("revision").is(read.revision()));
        return mongo.replace(unchanged, next).getMatchedCount() > 0;
    }
}
