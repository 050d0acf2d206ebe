package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.shared.PeerName;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;

/**
 * All subscriptions of one peer. They share a document so that one write replaces the set.
 *
 * @param id the peer's name in lower case; text even where it looks like an ObjectId
 * @param member the peer's {@link Membership}
 * @param items each {@link Subscription#text}, sorted by key
 * @param keys each {@link Subscription#key}, sorted and indexed
 * @param owners the owners in lower case, indexed
 */
@Document(SubscriptionStore.SUBSCRIPTIONS)
record SubscriptionsDocument(
        @MongoId(FieldType.STRING) String id,
        String member,
        List<String> items,
        List<String> keys,
        List<String> owners) {

    static SubscriptionsDocument of(Membership member, Collection<Subscription> subscriptions) {
        List<Subscription> sorted = subscriptions.stream()
                .distinct()
                .sorted(Comparator.comparing(Subscription::key))
                .toList();
        return new SubscriptionsDocument(
                member.name().key(),
                member.text(),
                sorted.stream().map(Subscription::text).toList(),
                sorted.stream().map(Subscription::key).toList(),
                sorted.stream().map(one -> one.owner().key()).distinct().toList());
    }

    PeerName peer() {
        return PeerName.of(id);
    }

    List<Subscription> subscriptions() {
        return items.stream().map(Subscription::parse).toList();
    }

    boolean covers(TagId tag) {
        return Subscription.keysCovering(tag).stream().anyMatch(key -> Collections.binarySearch(keys, key) >= 0);
    }
}
