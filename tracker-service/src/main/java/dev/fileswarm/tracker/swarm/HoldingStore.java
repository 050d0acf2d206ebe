package dev.fileswarm.tracker.swarm;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.WriteConcern;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bson.conversions.Bson;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Reads, adds and removes holdings; what is read is the newest of each pair, unless said otherwise. */
@Repository
class HoldingStore implements StoreIndexes {
    static final String HOLDINGS = "announced";

    static final BinaryOperator<HoldingDocument> NEWER = (one, other) -> one.isNewerThan(other) ? one : other;

    private static final int AT_A_TIME = 1_000;

    /** The least that is greater, when it follows a text. */
    private static final String BEHIND_THIS = "\u0001";

    private final MongoOperations mongo;

    HoldingStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on(HOLDINGS, new Index("pair", Sort.Direction.ASC)),
                StoreIndexes.on(HOLDINGS, new Index("tags", Sort.Direction.ASC)));
    }

    @Override
    public List<String> churning() {
        return List.of(HOLDINGS);
    }

    /** All there are of these pairs, older ones too. */
    List<Present> all(Collection<String> pairs) {
        return mongo.execute(
                HOLDINGS,
                holdings -> holdings.find(Filters.in("pair", pairs))
                        .projection(Projections.include("pair", "goneAt"))
                        .map(found -> new Present(
                                found.getString("_id"), found.getString("pair"), found.get("goneAt") != null))
                        .into(new ArrayList<>()));
    }

    /** What is asked of one that is there, when another comes. */
    record Present(String id, String pair, boolean gone) {
        static Present of(HoldingDocument holding) {
            return new Present(holding.id(), holding.pair(), holding.gone());
        }

        boolean isNewerThan(Present other) {
            return id.compareTo(other.id) > 0;
        }
    }

    /** Those that are there already are left alone: the same stamp says the same. */
    void insertAll(Collection<HoldingDocument> holdings) {
        BulkInsert.missing(
                mongo,
                HOLDINGS,
                holdings.stream().map(HoldingDocument::toDocument).toList());
    }

    /** What this peer announced in an earlier epoch or membership, older ones too. */
    List<HoldingDocument> before(Stamp stamp, int count) {
        String member = stamp.member().text();
        Criteria earlier = new Criteria()
                .orOperator(
                        where("member").lt(member),
                        where("member").is(member).and("epoch").lt(stamp.epoch()));
        return find(Query.query(of(stamp.member().name())).addCriteria(earlier).limit(count));
    }

    /** Older ones too. */
    List<HoldingDocument> ofMember(PeerName peer, String member, int count) {
        return find(Query.query(of(peer).and("member").is(member)).limit(count));
    }

    long countOf(PeerName peer) {
        return mongo.count(Query.query(of(peer)), HoldingDocument.class);
    }

    /** Leaves out the withdrawn ones, and so has to read the documents. */
    long countHeldBy(PeerName peer) {
        return mongo.count(Query.query(of(peer).and("goneAt").exists(false)), HoldingDocument.class);
    }

    private static Criteria of(PeerName peer) {
        return beginsWith("pair", peer.lowerCase());
    }

    private static Criteria beginsWith(String field, String start) {
        return where(field).gt(start + HoldingDocument.SEPARATOR).lt(start + HoldingDocument.BEHIND_ALL);
    }

    List<String> members(IdRange range) {
        Bson within = Filters.and(Filters.gte("_id", range.from()), Filters.lt("_id", range.end()));
        return mongo.execute(
                HOLDINGS,
                holdings -> holdings.distinct("member", within, String.class).into(new ArrayList<>()));
    }

    void remove(Collection<HoldingDocument> holdings) {
        removeIds(holdings.stream().map(HoldingDocument::id).toList());
    }

    void removeIds(Collection<String> ids) {
        if (!ids.isEmpty()) mongo.execute(HOLDINGS, holdings -> holdings.deleteMany(Filters.in("_id", ids)));
    }

    /**
     * Removes what newer ones have taken the place of. Nobody is shown it, so nobody waits for a disk or for other servers: the next
     * durable write takes this one along.
     */
    void removeSuperseded(Collection<String> ids) {
        if (ids.isEmpty()) return;
        mongo.execute(
                HOLDINGS, holdings -> holdings.withWriteConcern(WriteConcern.W1).deleteMany(Filters.in("_id", ids)));
    }

    /** Some of those that have been gone since before then. */
    List<HoldingDocument> goneSince(Instant before, int count) {
        return find(
                Query.query(where("tags").is(HoldingDocument.GONE).and("goneAt").lt(before))
                        .limit(count));
    }

    /**
     * Some holders, with their maps, in the order of their lots.
     *
     * @param next where to go on: null behind the last
     */
    record Some(List<HoldingDocument> holdings, String next) {}

    /** From a place on, which is a lot or what {@link Some#next} was; {@code end} is a lot, or null for the last. */
    Some ofContent(ContentId content, String from, String end, int count) {
        String start = content.toString() + HoldingDocument.SEPARATOR;
        String last = end == null ? content.toString() + HoldingDocument.BEHIND_ALL : start + end;
        Bson within = Filters.and(Filters.gte("_id", start + from), Filters.lt("_id", last));
        List<HoldingDocument> found = mongo.execute(
                HOLDINGS,
                holdings -> OneAnswer.of(count, holdings.find(within))
                        .sort(Sorts.ascending("_id"))
                        .map(HoldingDocument::of)
                        .into(new ArrayList<>()));
        List<HoldingDocument> newest = newest(found.stream());
        if (found.size() < count) return new Some(held(newest), null);
        // Of the last pair there may be a newer one behind the page: it is left for the next.
        HoldingDocument cut = newest.getLast();
        String behind = newest.size() == 1
                ? cut.id() + BEHIND_THIS
                : cut.id().substring(0, cut.id().lastIndexOf(HoldingDocument.SEPARATOR));
        List<HoldingDocument> whole = newest.size() == 1 ? newest : newest.subList(0, newest.size() - 1);
        return new Some(held(whole), behind.substring(start.length()));
    }

    /** What there is of these pairs now, without its map. */
    List<HoldingDocument> newestOf(Collection<String> pairs) {
        return held(newest(find(Query.query(where("pair").in(pairs))).stream()));
    }

    /**
     * Goes through the holdings of a content, without their maps, while {@code goOn} says so. It is told of them while they
     * are read: there may be more than memory has room for.
     */
    void walk(String content, Predicate<HoldingDocument> goOn) {
        String behind = content + HoldingDocument.SEPARATOR;
        HoldingDocument last = null;
        List<HoldingDocument> some;
        do {
            some = following(behind, content + HoldingDocument.BEHIND_ALL);
            for (HoldingDocument next : some) {
                // Those of one pair stand beside each other, the newest last.
                boolean isOther = last != null && !last.pair().equals(next.pair());
                if (isOther && !last.gone() && !goOn.test(last)) return;
                last = next;
            }
            if (last != null) behind = last.id();
        } while (some.size() == AT_A_TIME);
        if (last != null && !last.gone()) goOn.test(last);
    }

    private List<HoldingDocument> following(String behind, String end) {
        Bson within = Filters.and(Filters.gt("_id", behind), Filters.lt("_id", end));
        return mongo.execute(
                HOLDINGS,
                holdings -> OneAnswer.of(AT_A_TIME, holdings.find(within))
                        .projection(Projections.exclude("map"))
                        .sort(Sorts.ascending("_id"))
                        .map(HoldingDocument::of)
                        .into(new ArrayList<>()));
    }

    /** Those of the contents of which some holding, older ones too, is gone or is not. */
    Set<String> contentsWith(Collection<String> contents, boolean gone) {
        if (contents.isEmpty()) return new HashSet<>();
        Query query = Query.query(where("tags").in(contents).and("goneAt").exists(gone));
        Set<String> found = new HashSet<>(mongo.findDistinct(query, "tags", HoldingDocument.class, String.class));
        found.remove(HoldingDocument.GONE);
        return found;
    }

    long estimatedCount() {
        return mongo.estimatedCount(HoldingDocument.class);
    }

    /** In the order in which their pairs come. */
    private static List<HoldingDocument> newest(Stream<HoldingDocument> some) {
        Map<String, HoldingDocument> newest = new LinkedHashMap<>();
        some.forEach(holding -> newest.merge(holding.pair(), holding, NEWER));
        return new ArrayList<>(newest.values());
    }

    private static List<HoldingDocument> held(List<HoldingDocument> some) {
        return some.stream().filter(holding -> !holding.gone()).toList();
    }

    private List<HoldingDocument> find(Query query) {
        query.fields().exclude("map");
        return mongo.find(query, HoldingDocument.class);
    }
}
