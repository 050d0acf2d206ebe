package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Resolves subscriptions to the tags that exist. */
@Component
class SubscribedTags {
    static final Comparator<CurrentTag> BY_KEY =
            Comparator.comparing(tag -> tag.id().key());

    private final TagLookup tags;
    private final Peers peers;

    SubscribedTags(TagLookup tags, Peers peers) {
        this.tags = tags;
        this.peers = peers;
    }

    /** Each covered tag once, by {@link TagId#key}. */
    List<CurrentTag> of(Collection<Subscription> subscriptions) {
        Set<String> keys = subscriptions.stream().map(Subscription::key).collect(Collectors.toSet());
        Set<PeerName> wholeOwners = subscriptions.stream()
                .filter(subscription -> subscription.name() == null)
                .map(Subscription::owner)
                .collect(Collectors.toSet());
        List<ArtifactId> named = subscriptions.stream()
                .filter(subscription -> !wholeOwners.contains(subscription.owner()))
                .map(subscription -> subscription.artifact().orElseThrow())
                .toList();
        return Stream.concat(tags.ofOwners(wholeOwners).stream(), tags.ofArtifacts(named).stream())
                .filter(tag ->
                        Subscription.archiveKeysCovering(tag.id()).stream().anyMatch(keys::contains))
                .sorted(BY_KEY)
                .toList();
    }

    List<CurrentTag> ofSets(Collection<SubscriptionsDocument> sets) {
        return of(sets.stream()
                .flatMap(set -> Stream.concat(set.keys().stream(), set.archives().stream()))
                .distinct()
                .map(Subscription::parse)
                .toList());
    }

    /** Those of the tags that exist. */
    List<CurrentTag> existing(Collection<TagId> ids) {
        Set<TagId> wanted = Set.copyOf(ids);
        return tags.ofArtifacts(wanted.stream().map(TagId::artifact).toList()).stream()
                .filter(tag -> wanted.contains(tag.id()))
                .toList();
    }

    /** Tells which of the tags each of the members may follow. The members are read only if a tag is private. */
    BiPredicate<Membership, CurrentTag> readable(Collection<Membership> members, Collection<CurrentTag> candidates) {
        Map<PeerName, PeerInfo> known =
                candidates.stream().anyMatch(tag -> tag.audience().isPrivate())
                        ? peers.findAll(members.stream().map(Membership::name).toList())
                        : Map.of();
        return (member, tag) -> !tag.audience().isPrivate()
                || Optional.ofNullable(known.get(member.name()))
                        .filter(tag.audience()::includes)
                        .isPresent();
    }
}
