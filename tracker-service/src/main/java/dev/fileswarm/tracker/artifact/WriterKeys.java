package dev.fileswarm.tracker.artifact;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.member.KeyChanges;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.peer.signing.Signatures;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.List;
import java.util.Optional;
import org.springframework.context.event.EventListener;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Component;

/** The writer key that each member has proved, until it signs out. A key gives rights only where a list of writers names it. */
@Component
class WriterKeys implements StoreIndexes {
    private static final String COLLECTION = "writerKeys";

    private final MongoOperations mongo;
    private final Cluster cluster;
    private final WriteRules rules;
    private final KeyChanges keyChanges;

    /**
     * A proved key.
     *
     * @param id the member's name in lower case
     * @param memberKey the member's own key, so that the next holder of the name inherits nothing
     */
    @Document(COLLECTION)
    record Proved(@MongoId(FieldType.STRING) String id, String memberKey, String writerKey) {}

    WriterKeys(MongoOperations mongo, Cluster cluster, WriteRules rules, KeyChanges keyChanges) {
        this.mongo = mongo;
        this.cluster = cluster;
        this.rules = rules;
        this.keyChanges = keyChanges;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(COLLECTION, new Index("writerKey", Sort.Direction.ASC)));
    }

    /** Records the key in place of any other. The proof covers the member's own key, so no other member can replay it. */
    void prove(PeerInfo member, WriterKeyRequest proof) {
        rules.countRequest(member);
        byte[] payload = cluster.payloads().ofWriterKey(member.key());
        if (!Signatures.isValid(proof.key(), payload, proof.signature())) {
            throw new ProblemException(
                    ErrorCode.BAD_SIGNATURE,
                    "The proof is not signed by the writer key. Check that the payload names this cluster and your own key.");
        }
        Upsert.run(() -> mongo.save(new Proved(member.name().lowerCase(), member.key(), proof.key())));
    }

    /** The member's writer key, in base64url. A banned or replaced key proves nothing. */
    Optional<String> provedBy(PeerInfo member) {
        return Optional.ofNullable(mongo.findById(member.name().lowerCase(), Proved.class))
                .filter(proved -> proved.memberKey().equals(member.key()))
                .map(Proved::writerKey)
                .filter(key -> !keyChanges.isBanned(key));
    }

    /** The members that have proved the same key as this one; none if it has proved no key. */
    List<PeerName> sharingKeyWith(PeerName member) {
        Proved own = mongo.findById(member.lowerCase(), Proved.class);
        if (own == null) return List.of();
        return mongo.find(Query.query(where("writerKey").is(own.writerKey())), Proved.class).stream()
                .map(proved -> new PeerName(proved.id()))
                .toList();
    }

    /** A deregistration signs the member out too. */
    @EventListener
    void on(PeerEvent.SignedOut event) {
        mongo.remove(Query.query(where("_id").is(event.name().lowerCase())), Proved.class);
    }
}
