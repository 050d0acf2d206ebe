package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.shared.Caller;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Looks up the data of rollout events for the peers that read them. */
@Service
public class RolloutLookup {
    /** Up to this many readers are looked up by name, so that one stream's replay does not read all subscribers of a tag. */
    private static final int FEW_READERS = 20;

    private final Assignments assignments;
    private final RolloutQueries queries;
    private final SubscriptionStore subscriptions;
    private final TagLookup tags;
    private final Blocks blocks;
    private final ReadAccess access;
    private final Archives archives;

    RolloutLookup(
            Assignments assignments,
            RolloutQueries queries,
            SubscriptionStore subscriptions,
            TagLookup tags,
            Blocks blocks,
            ReadAccess access,
            Archives archives) {
        this.assignments = assignments;
        this.queries = queries;
        this.subscriptions = subscriptions;
        this.tags = tags;
        this.blocks = blocks;
        this.access = access;
        this.archives = archives;
    }

    /** The current assignment of each reader that subscribes to the tag. Empty if the tag does not exist. */
    public Map<PeerName, AssignmentView> assignments(TagId tag, Set<PeerName> readers) {
        List<PeerName> subscribers = subscribersAmong(readers, tag);
        if (subscribers.isEmpty()) return Map.of();
        Map<PeerName, AssignmentView> views = new HashMap<>();
        assignments
                .find(tag)
                .ifPresent(assignment -> blocks.sightsOf(access.readersAmong(
                                subscribers, assignment.tag().audience()))
                        .forEach((reader, sight) -> views.put(reader, assignments.view(assignment, reader, sight))));
        return Collections.unmodifiableMap(views);
    }

    /** The current rollout as a reader sees it. Empty if the tag does not exist. */
    public Optional<RolloutView> rollout(TagId tag, PeerName reader) {
        return queries.find(tag, blocks.sightOf(reader))
                .filter(_ -> access.filterFor(Caller.of(reader)).test(access.audienceOf(tag.artifact())));
    }

    /** The archives of an artifact whose rollout the reader may see. */
    public List<ArchiveView> archives(ArtifactId artifact, PeerName reader) {
        return archives.of(artifact, access.audienceOf(artifact), blocks.sightOf(reader));
    }

    /** The tags that these artifacts have now. */
    public List<TagId> tagsOf(Collection<ArtifactId> artifacts) {
        return tags.ofArtifacts(artifacts).stream()
                .sorted(SubscribedTags.BY_KEY)
                .map(CurrentTag::id)
                .toList();
    }

    private List<PeerName> subscribersAmong(Set<PeerName> readers, TagId tag) {
        if (readers.size() <= FEW_READERS) {
            return subscriptions.ofPeers(readers).stream()
                    .filter(set -> set.follows(tag))
                    .map(SubscriptionsDocument::peer)
                    .toList();
        }
        Stream<PeerName> archives = subscriptions.archivesOf(tag.artifact().owner()).stream()
                .filter(set -> set.follows(tag))
                .map(SubscriptionsDocument::peer);
        return Stream.concat(
                        subscriptions.membersCovering(tag).keySet().stream().map(Membership::nameIn), archives)
                .distinct()
                .filter(readers::contains)
                .toList();
    }
}
