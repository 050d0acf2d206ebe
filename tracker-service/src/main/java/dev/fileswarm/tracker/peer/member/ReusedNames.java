package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.store.BulkInsert;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.event.EventListener;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;
import org.springframework.stereotype.Component;

/** Remembers the keys of names that were released, because agents before 0.3.0 refuse a name that they know by another key. */
@NullMarked
@Component
class ReusedNames {
    private final MongoOperations mongo;
    private final Peers peers;

    /**
     * The first key of a name that has been released.
     *
     * @param id the name in lower case
     */
    @Document("formerKeys")
    record FormerKey(@MongoId(FieldType.STRING) String id, String key) {}

    ReusedNames(MongoOperations mongo, Peers peers) {
        this.mongo = mongo;
        this.peers = peers;
    }

    boolean isReused(PeerInfo member) {
        FormerKey former = mongo.findById(member.name().lowerCase(), FormerKey.class);
        return former != null && !former.key().equals(member.key());
    }

    /** An ephemeral member's name is never used again. */
    @EventListener
    void on(PeerEvent.Deregistered event) {
        peers.find(event.name())
                .filter(member -> member.hasKey() && !member.ephemeral())
                .map(member -> new FormerKey(member.name().lowerCase(), member.key()))
                .ifPresent(former ->
                        BulkInsert.missingEntities(mongo, mongo.getCollectionName(FormerKey.class), List.of(former)));
    }
}
