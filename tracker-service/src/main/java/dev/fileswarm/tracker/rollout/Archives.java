package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.member.OutageGrace;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.store.Upsert;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Component;

/** Stores what archives hold. Their reports are kept apart from those of subscribers, so that no rollout can count one. */
@Component
class Archives {
    private final MongoOperations mongo;
    private final SubscriptionStore subscriptions;
    private final TagLookup tags;
    private final Peers peers;
    private final OutageGrace grace;
    private final PendingChanges pending;
    private final Clock clock;

    /** The id is {@code MEMBERSHIP/OWNER/NAME}, so that a member's reports are adjacent. */
    @Document("archiveReports")
    record Stored(@Id String id, List<ArchiveReport.Version> versions) {}

    Archives(
            MongoOperations mongo,
            SubscriptionStore subscriptions,
            TagLookup tags,
            Peers peers,
            OutageGrace grace,
            PendingChanges pending,
            Clock clock) {
        this.mongo = mongo;
        this.subscriptions = subscriptions;
        this.tags = tags;
        this.peers = peers;
        this.grace = grace;
        this.pending = pending;
        this.clock = clock;
    }

    /** Ignores a report about an artifact that has no tag, or that the member may not read. */
    void accept(PeerInfo peer, ArtifactId artifact, ArchiveReport report) {
        Membership member = Membership.of(peer);
        SubscriptionsDocument set = subscriptions.ofMembers(List.of(member)).get(member);
        if (set == null || set.archiveOf(artifact).isEmpty())
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED,
                    "You do not archive " + artifact + ". Add it to the archives of your subscriptions first.");
        Optional<CurrentTag> readable = tags.ofArtifacts(List.of(artifact)).stream()
                .filter(tag -> tag.audience().includes(peer))
                .findFirst();
        if (readable.isEmpty()) return;
        Upsert.run(() -> mongo.save(new Stored(id(member.text(), artifact), report.versions())));
        pending.announce(readable.get().id()); // streams watch whole artifacts, so any tag will do
    }

    /** An agent reports again after each change of its subscriptions. */
    void forget(Membership member) {
        // '0' follows '/'.
        mongo.remove(Query.query(where("id").gte(member.text() + "/").lt(member.text() + "0")), Stored.class);
    }

    /** By name. Fails for an artifact without a tag. */
    List<ArchiveView> of(ArtifactId artifact, Audience audience, Sight sight) {
        if (tags.ofArtifacts(List.of(artifact)).isEmpty()) throw tags.notFound(new TagId(artifact, "latest"));
        List<SubscriptionsDocument> sets = subscriptions.archivesOf(artifact.owner());
        Map<PeerName, PeerInfo> known =
                peers.recallAll(sets.stream().map(SubscriptionsDocument::peer).toList());
        List<ArchiveView> views = new ArrayList<>();
        for (SubscriptionsDocument set : sets) {
            PeerInfo peer = known.get(set.peer());
            if (peer == null
                    || !Membership.of(peer).text().equals(set.member())
                    || !audience.includes(peer)
                    || sight.isHidden(peer)) continue;
            set.archiveOf(artifact)
                    .map(archive -> view(peer, archive, artifact))
                    .filter(view -> view.online() || view.recovering() || !peer.ephemeral())
                    .ifPresent(views::add);
        }
        views.sort(Comparator.comparing(ArchiveView::peer, String.CASE_INSENSITIVE_ORDER));
        return views;
    }

    private ArchiveView view(PeerInfo peer, Subscription archive, ArtifactId artifact) {
        Stored stored = mongo.findOne(
                Query.query(where("id")
                        .is(id(Membership.of(peer).text(), artifact))
                        .and(ReportDocument.RESTORED)
                        .exists(false)),
                Stored.class);
        boolean isRecovering = !peer.online() && (peer.inGrace() || grace.excuses(peer.lastSeenAt(), clock.instant()));
        return new ArchiveView(
                peer.name().value(),
                peer.online(),
                isRecovering,
                archive.tag().equals(Subscription.ALL) ? null : archive.tag(),
                stored == null ? List.of() : stored.versions());
    }

    private static String id(String member, ArtifactId artifact) {
        return member + "/" + artifact.canonical();
    }
}
