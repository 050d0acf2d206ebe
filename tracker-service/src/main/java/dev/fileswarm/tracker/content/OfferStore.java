package dev.fileswarm.tracker.content;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Repository;

/** Reads and changes offers. */
@Repository
class OfferStore implements StoreIndexes {
    static final String OFFERS = "offers";

    private final MongoOperations mongo;

    OfferStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(
                StoreIndexes.on(OFFERS, new Index("owner", Sort.Direction.ASC).on("content", Sort.Direction.ASC)),
                StoreIndexes.on(OFFERS, new Index("content", Sort.Direction.ASC).on("offeredAt", Sort.Direction.ASC)),
                StoreIndexes.on(OFFERS, new Index("name", Sort.Direction.ASC).on("_id", Sort.Direction.ASC)),
                // In this order, whoever looks for a whole word finds the first matches without a look at the others.
                StoreIndexes.on(OFFERS, new Index("words", Sort.Direction.ASC).on("_id", Sort.Direction.ASC)),
                StoreIndexes.on(OFFERS, new Index("member", Sort.Direction.ASC)));
    }

    List<OfferDocument> findAll(Collection<String> ids) {
        return mongo.find(Query.query(where("_id").in(ids)), OfferDocument.class);
    }

    Set<PeerName> ownersAmong(Collection<PeerName> names) {
        Query query = Query.query(
                where("owner").in(names.stream().map(PeerName::lowerCase).toList()));
        return mongo.findDistinct(query, "owner", OFFERS, String.class).stream()
                .map(PeerName::new)
                .collect(Collectors.toSet());
    }

    /** Inserts those that are not there, and returns the ids of those that are. */
    Set<String> insertMissing(List<OfferDocument> offers) {
        return BulkInsert.missingEntities(mongo, OFFERS, offers);
    }

    /** Takes over what an ended membership of the same name left behind; true for exactly one of several callers. */
    boolean takeOver(OfferDocument offer) {
        Query left = Query.query(where("_id").is(offer.id()).and("member").lt(offer.member()));
        Update update = new Update().set("member", offer.member()).set("offeredAt", offer.offeredAt());
        if (offer.sha1() == null) update.unset("sha1");
        else update.set("sha1", offer.sha1());
        return mongo.updateFirst(left, update, OfferDocument.class).getMatchedCount() > 0;
    }

    /** In the order of their ids, behind {@code after}, which may be null. */
    List<OfferDocument> page(List<Criteria> words, OfferFilter filter, String after, int count) {
        Query query = query(words, filter);
        if (after != null) query.addCriteria(where("id").gt(after));
        return mongo.find(OneAnswer.of(count, query.with(Sort.by("id"))), OfferDocument.class);
    }

    /** In no order. */
    List<OfferDocument> some(List<Criteria> words, OfferFilter filter, int count) {
        return mongo.find(OneAnswer.of(count, query(words, filter)), OfferDocument.class);
    }

    /** What must be equal stands at the top, where every store finds its index by it. */
    private static Query query(List<Criteria> words, OfferFilter filter) {
        Query query = new Query();
        List<Criteria> all = new ArrayList<>(words);
        if (filter.extension() != null)
            all.add(where("name").regex(("." + filter.extension()).replaceAll("[.+]", "[$0]") + "$", "i"));
        if (all.size() == 1) query.addCriteria(all.getFirst());
        else if (!all.isEmpty()) query.addCriteria(new Criteria().andOperator(all));
        if (filter.name() != null) query.addCriteria(where("name").is(filter.name()));
        if (filter.owner() != null)
            query.addCriteria(where("owner").is(filter.owner().lowerCase()));
        if (filter.minSizeBytes() != null || filter.maxSizeBytes() != null) query.addCriteria(size(filter));
        return query;
    }

    private static Criteria size(OfferFilter filter) {
        Criteria size = where("sizeBytes");
        if (filter.minSizeBytes() != null) size.gte(filter.minSizeBytes());
        if (filter.maxSizeBytes() != null) size.lte(filter.maxSizeBytes());
        return size;
    }

    long count(ContentId content) {
        return mongo.count(Query.query(where("content").is(content.toString())), OfferDocument.class);
    }

    long countOf(PeerName owner) {
        return mongo.count(Query.query(where("owner").is(owner.lowerCase())), OfferDocument.class);
    }

    /** The names of some offers of the content, those that were made first. */
    List<String> names(ContentId content, int count) {
        return oldest(content, count).stream().map(OfferDocument::name).toList();
    }

    List<OfferDocument> oldest(ContentId content, int count) {
        Query query = Query.query(where("content").is(content.toString()))
                .with(Sort.by("offeredAt"))
                .limit(count);
        return mongo.find(query, OfferDocument.class);
    }

    /** Those of the contents that somebody offers. */
    Set<String> offered(Collection<String> contents) {
        return new HashSet<>(mongo.findDistinct(
                Query.query(where("content").in(contents)), "content", OfferDocument.class, String.class));
    }

    /** {@code name} may be null: all of the owner's names for the content. */
    List<OfferDocument> find(PeerName owner, ContentId content, String name) {
        Criteria criteria = where("owner").is(owner.lowerCase()).and("content").is(content.toString());
        if (name != null) criteria.and("name").is(name);
        return mongo.find(Query.query(criteria), OfferDocument.class);
    }

    List<String> members() {
        return mongo.findDistinct(new Query(), "member", OfferDocument.class, String.class);
    }

    List<OfferDocument> ofMember(String member, int count) {
        return mongo.find(Query.query(where("member").is(member)).limit(count), OfferDocument.class);
    }

    /** How many of them were still there, and not taken over by the name's next owner. */
    long remove(Collection<OfferDocument> offers) {
        List<String> ids = offers.stream().map(OfferDocument::id).toList();
        Set<String> members = offers.stream().map(OfferDocument::member).collect(Collectors.toSet());
        return mongo.remove(Query.query(where("_id").in(ids).and("member").in(members)), OfferDocument.class)
                .getDeletedCount();
    }
}
