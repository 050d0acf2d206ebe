package dev.fileswarm.tracker.artifact;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.tracker.audit.AuditEntry;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.context.event.EventListener;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Stores successions, which never change, and what remains to be done for them. */
@Repository
class SuccessionStore implements StoreIndexes {
    static final String SUCCESSIONS = "successions";

    private final MongoOperations mongo;

    /**
     * What the steps after the swap of keys need. It is stored before the swap, so that any tracker can take them.
     *
     * @param id the succession's
     */
    @Document("pendingSuccessions")
    record Pending(@Id String id, String owner, String formerKey, String invitation, AuditEntry entry) {}

    SuccessionStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(SUCCESSIONS, new Index("member", Sort.Direction.ASC)));
    }

    /** Repeating it changes nothing. */
    void insert(SuccessionDocument succession) {
        BulkInsert.missingEntities(mongo, SUCCESSIONS, List.of(succession));
    }

    void savePending(Pending pending) {
        Upsert.run(() -> mongo.save(pending));
    }

    Optional<Pending> findPending(String id) {
        return Optional.ofNullable(mongo.findById(id, Pending.class));
    }

    List<Pending> allPending() {
        return mongo.findAll(Pending.class);
    }

    void deletePending(Pending pending) {
        mongo.remove(pending);
    }

    /** The successions that have taken effect, oldest first. */
    List<SuccessionDocument> chainOf(PeerInfo owner) {
        return owner.keyChanges().stream()
                .flatMap(change -> Stream.ofNullable(mongo.findById(change.succession(), SuccessionDocument.class)))
                .toList();
    }

    @EventListener
    void on(PeerEvent.Deregistered event) {
        mongo.remove(Query.query(where("member").is(event.member().text())), SuccessionDocument.class);
    }
}
