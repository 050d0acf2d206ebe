package dev.fileswarm.tracker.mirror;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.member.NameRole;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Component;

/** The newest record of each mirror about each subject. */
@Component
class MirrorRecordStore implements StoreIndexes, NameRole {
    private static final String COLLECTION = "mirrorRecords";

    private final MongoOperations mongo;

    /**
     * A stored record.
     *
     * @param id kind, repository, name and mirror, separated by spaces
     * @param member the mirror's membership, so that the next holder of its name inherits nothing
     */
    @Document(COLLECTION)
    record Stored(
            @MongoId(FieldType.STRING) String id,
            String member,
            String mirror,
            String kind,
            String repository,
            String name,
            String value,
            String path,
            long discardedAt,
            long time,
            String key,
            String signature) {}

    /** A null field matches every record. */
    record Filter(
            String kind,
            @Nullable String repository,
            @Nullable String name,
            @Nullable PeerName mirror) {}

    MirrorRecordStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on(COLLECTION, new Index("member", Sort.Direction.ASC).on("time", Sort.Direction.ASC)));
    }

    /** Stores a record unless one that is at least as new is there. Returns whether it was stored. */
    boolean put(Membership mirror, MirrorRecordsRequest.Item item) {
        Stored record = new Stored(
                idOf(item.kind(), item.repository(), item.name(), mirror.name()),
                mirror.text(),
                mirror.name().lowerCase(),
                item.kind(),
                item.repository(),
                item.name(),
                item.value(),
                item.path(),
                item.discardedAt(),
                item.time(),
                item.key(),
                item.signature());
        Stored known = mongo.findById(record.id(), Stored.class);
        if (known != null && known.member().equals(record.member()) && known.time() >= record.time()) return false;
        Upsert.run(() -> mongo.save(record));
        return true;
    }

    /** Drops a mirror's oldest records beyond a number, but never its patterns. */
    void trim(Membership mirror, long maxRecords) {
        long excess = mongo.count(Query.query(where("member").is(mirror.text())), Stored.class) - maxRecords;
        if (excess <= 0) return;
        Query oldest = Query.query(where("member").is(mirror.text()).and("kind").ne(MirrorRecordsRequest.PATTERNS))
                .with(Sort.by("time"))
                .limit((int) Math.min(excess, Page.MAX_LIMIT));
        List<String> ids =
                mongo.find(oldest, Stored.class).stream().map(Stored::id).toList();
        mongo.remove(Query.query(where("_id").in(ids)), Stored.class);
    }

    /** In the order of their ids. */
    List<Stored> list(Filter filter, @Nullable String afterId, int limit) {
        if (filter.repository() != null && filter.name() != null && filter.mirror() != null && afterId == null) {
            String id = idOf(filter.kind(), filter.repository(), filter.name(), filter.mirror());
            Stored record = mongo.findById(id, Stored.class);
            return record == null ? List.of() : List.of(record);
        }
        String prefix = filter.repository() == null ? filter.kind() : filter.kind() + " " + filter.repository();
        // "!" is the character after the space.
        Criteria criteria = where("_id")
                .gt(afterId == null || afterId.compareTo(prefix) < 0 ? prefix : afterId)
                .lt(prefix + "!");
        if (filter.name() != null) criteria = criteria.and("name").is(filter.name());
        if (filter.mirror() != null)
            criteria = criteria.and("mirror").is(filter.mirror().lowerCase());
        return mongo.find(Query.query(criteria).with(Sort.by("_id")).limit(limit), Stored.class);
    }

    /** Gateways may still trust a former mirror. */
    @Override
    public boolean isHeldBy(PeerInfo member) {
        return mongo.exists(Query.query(where("member").is(Membership.of(member).text())), Stored.class);
    }

    @Override
    public String description() {
        return "is or was a mirror";
    }

    private static String idOf(String kind, String repository, String name, PeerName mirror) {
        return String.join(" ", kind, repository, name, mirror.lowerCase());
    }

    @EventListener
    void on(PeerEvent.MachineGone event) {
        mongo.remove(Query.query(where("member").is(event.member().text())), Stored.class);
    }
}
