package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Reads and writes each peer's set of subscriptions. A peer without any has no document. */
@Repository
class SubscriptionStore implements StoreIndexes {
    static final String SUBSCRIPTIONS = "subscriptions";

    /** Sorts after every peer name. The embedded store uses its index only for a range with two ends. */
    private static final String BEHIND_ALL_NAMES = "~";

    private final MongoOperations mongo;

    SubscriptionStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return Stream.of("keys", "owners", "archivedOwners")
                .map(field -> StoreIndexes.on(SUBSCRIPTIONS, new Index(field, Sort.Direction.ASC)))
                .toList();
    }

    List<SubscriptionsDocument> ofPeers(Collection<PeerName> peers) {
        if (peers.isEmpty()) return List.of();
        return Plain.find(
                mongo,
                SubscriptionsDocument.class,
                Filters.in(
                        "_id",
                        peers.stream().map(PeerName::lowerCase).distinct().toList()));
    }

    /** Leaves out what an earlier registration of a name left behind. */
    Map<Membership, SubscriptionsDocument> ofMembers(Collection<Membership> members) {
        Map<String, SubscriptionsDocument> found = ofPeers(
                        members.stream().map(Membership::name).toList())
                .stream()
                .collect(Collectors.toMap(SubscriptionsDocument::member, Function.identity()));
        Map<Membership, SubscriptionsDocument> sets = new HashMap<>();
        for (Membership member : members) {
            SubscriptionsDocument set = found.get(member.text());
            if (set != null) sets.put(member, set);
        }
        return sets;
    }

    /** The memberships whose subscriptions cover a tag, and for each whether that subscription is attachable. */
    Map<String, Boolean> membersCovering(TagId tag) {
        List<String> keys = Subscription.keysCovering(tag);
        Map<String, Boolean> members = membersWithAny(keys);
        // A subscription by name takes precedence over a wildcard.
        if (members.containsValue(true)) members.putAll(membersWithAny(List.of(tag.key())));
        return members;
    }

    private Map<String, Boolean> membersWithAny(List<String> keys) {
        List<Document> sets = Objects.requireNonNull(mongo.execute(
                SUBSCRIPTIONS,
                all -> all.find(Filters.in("keys", keys))
                        .projection(Projections.include("member", "attachable"))
                        .into(new ArrayList<>())));
        Map<String, Boolean> members = new HashMap<>();
        for (Document set : sets)
            members.put(
                    set.getString("member"),
                    !Collections.disjoint(keys, set.getList("attachable", String.class, List.of())));
        return members;
    }

    /** The sets that archive any of an owner's artifacts. */
    List<SubscriptionsDocument> archivesOf(PeerName owner) {
        return Plain.find(mongo, SubscriptionsDocument.class, Filters.eq("archivedOwners", owner.lowerCase()));
    }

    /** By peer, starting at the name {@code from}. With an owner, only the peers that follow it. */
    List<SubscriptionsDocument> page(@Nullable PeerName owner, String from, int count) {
        Query query = Query.query(where("id").gte(from).lt(BEHIND_ALL_NAMES));
        if (owner != null) query.addCriteria(where("owners").is(owner.lowerCase()));
        return mongo.find(OneAnswer.of(count, query.with(Sort.by("id"))), SubscriptionsDocument.class);
    }

    /** Every subscription that at least one peer has. */
    List<Subscription> distinct() {
        return Plain.distinct(mongo, SUBSCRIPTIONS, "keys").stream()
                .map(Subscription::parse)
                .toList();
    }

    List<String> members() {
        return mongo.findDistinct(new Query(), "member", SUBSCRIPTIONS, String.class);
    }

    long estimatedCount() {
        return mongo.estimatedCount(SUBSCRIPTIONS);
    }

    void save(SubscriptionsDocument set) {
        if (set.size() == 0) delete(set.member());
        else Upsert.run(() -> mongo.save(set));
    }

    void delete(String member) {
        mongo.execute(
                SUBSCRIPTIONS,
                all -> all.deleteOne(Filters.and(
                        Filters.eq("_id", Membership.nameIn(member).lowerCase()), Filters.eq("member", member))));
    }
}
