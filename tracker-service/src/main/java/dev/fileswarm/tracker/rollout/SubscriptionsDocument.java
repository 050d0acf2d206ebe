package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
 * @param archives the {@link Subscription#key} of each archive
 * @param archivedOwners their owners in lower case, indexed
 * @param attachable those of the keys whose subscriptions are attachable, sorted
 */
@Document(SubscriptionStore.SUBSCRIPTIONS)
record SubscriptionsDocument(
        @MongoId(FieldType.STRING) String id,
        String member,
        List<String> items,
        List<String> keys,
        List<String> owners,
        List<String> archives,
        List<String> archivedOwners,
        List<String> attachable) {
    static SubscriptionsDocument of(Membership member, Collection<Subscription> subscriptions) {
        List<Subscription> sorted = subscriptions.stream()
                .distinct()
                .sorted(Comparator.comparing(Subscription::key))
                .toList();
        return new SubscriptionsDocument(
                member.name().lowerCase(),
                member.text(),
                sorted.stream().map(Subscription::text).toList(),
                sorted.stream().map(Subscription::key).toList(),
                sorted.stream().map(one -> one.owner().lowerCase()).distinct().toList(),
                List.of(),
                List.of(),
                List.of());
    }

    SubscriptionsDocument withArchives(Collection<Subscription> wanted) {
        return new SubscriptionsDocument(
                id,
                member,
                items,
                keys,
                owners,
                sortedKeys(wanted),
                wanted.stream()
                        .map(one -> one.owner().lowerCase())
                        .distinct()
                        .sorted()
                        .toList(),
                attachable);
    }

    SubscriptionsDocument withAttachable(Collection<Subscription> wanted) {
        return new SubscriptionsDocument(id, member, items, keys, owners, archives, archivedOwners, sortedKeys(wanted));
    }

    private static List<String> sortedKeys(Collection<Subscription> subscriptions) {
        return subscriptions.stream().map(Subscription::key).distinct().sorted().toList();
    }

    boolean isAttachable(Subscription subscription) {
        return Collections.binarySearch(attachable, subscription.key()) >= 0;
    }

    int size() {
        return items.size() + archives.size();
    }

    /** An archive by name takes precedence over a wildcard. */
    Optional<Subscription> archiveOf(ArtifactId artifact) {
        return Subscription.prefixesCovering(artifact)
                .flatMap(start -> archives.stream().filter(key -> key.startsWith(start)))
                .findFirst()
                .map(Subscription::parse);
    }

    /** Whether the peer gets the tag's assignment, as a subscriber or as an archive. */
    boolean follows(TagId tag) {
        return covers(tag)
                || archiveOf(tag.artifact())
                        .map(Subscription::tag)
                        .filter(name -> name.equals(Subscription.ALL) || name.equals(tag.name()))
                        .isPresent();
    }

    PeerName peer() {
        return new PeerName(id);
    }

    List<Subscription> subscriptions() {
        return items.stream().map(Subscription::parse).toList();
    }

    boolean covers(TagId tag) {
        return Subscription.keysCovering(tag).stream().anyMatch(key -> Collections.binarySearch(keys, key) >= 0);
    }
}
