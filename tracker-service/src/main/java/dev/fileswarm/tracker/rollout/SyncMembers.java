package dev.fileswarm.tracker.rollout;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.VersionsRemoved;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.context.event.EventListener;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Component;

/** Stores the reports of the machines that sync a tag. Each repeats its report every minute, so a lost one comes back by itself. */
@Component
class SyncMembers implements StoreIndexes {
    private static final String REPORTS = "syncReports";
    private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

    private final MongoOperations mongo;
    private final TagLookup tags;
    private final Peers peers;
    private final Clock clock;

    /** The id is {@code OWNER/NAME:TAG/MEMBERSHIP}, so that the reports about a tag are adjacent. */
    @Document(REPORTS)
    record Stored(@Id String id, String member, SyncMemberReport report, Instant since, Instant receivedAt) {}

    SyncMembers(MongoOperations mongo, TagLookup tags, Peers peers, Clock clock) {
        this.mongo = mongo;
        this.tags = tags;
        this.peers = peers;
        this.clock = clock;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(REPORTS, new Index("member", Sort.Direction.ASC)));
    }

    void accept(PeerInfo peer, TagId tag, SyncMemberReport report) {
        if (tags.find(tag).isEmpty()) throw tags.notFound(tag);
        String id = idOf(tag, peer);
        Stored former = mongo.findById(id, Stored.class);
        Instant now = clock.instant();
        Instant since = former != null && former.report.state().equals(report.state()) ? former.since : now;
        Upsert.run(() -> mongo.save(new Stored(id, Membership.of(peer).text(), report, since, now)));
    }

    void leave(PeerInfo peer, TagId tag) {
        mongo.remove(Query.query(where("id").is(idOf(tag, peer))), Stored.class);
    }

    /** By name, without the machines that may no longer read the artifact. */
    List<SyncMemberView> of(TagId tag, Audience audience, Sight sight) {
        if (tags.find(tag).isEmpty()) throw tags.notFound(tag);
        List<Stored> reports = mongo.find(startingWith(tag.key() + "/").limit(Page.MAX_LIMIT), Stored.class);
        Map<PeerName, PeerInfo> known = peers.findAll(
                reports.stream().map(stored -> Membership.nameIn(stored.member)).toList());
        List<SyncMemberView> views = new ArrayList<>();
        for (Stored stored : reports) {
            PeerInfo peer = known.get(Membership.nameIn(stored.member));
            if (peer == null || !Membership.of(peer).text().equals(stored.member) || !audience.includes(peer)) continue;
            PeerInfo seen = sight.see(peer);
            boolean isSilent = stored.receivedAt.plus(MAX_SILENCE).isBefore(clock.instant());
            views.add(new SyncMemberView(
                    seen.name().value(), seen.online(), seen.lastSeenAt(), isSilent, stored.since, stored.report));
        }
        return views;
    }

    @EventListener
    void on(PeerEvent.MachineGone event) {
        mongo.remove(Query.query(where("member").is(event.member().text())), Stored.class);
    }

    @EventListener
    void on(VersionsRemoved event) {
        if (tags.ofArtifacts(List.of(event.id())).isEmpty())
            mongo.remove(startingWith(event.id().canonical() + ":"), Stored.class);
    }

    private static Query startingWith(String prefix) {
        return Query.query(where("id").gte(prefix).lt(prefix + Character.MAX_VALUE));
    }

    private static String idOf(TagId tag, PeerInfo peer) {
        return tag.key() + "/" + Membership.of(peer).text();
    }
}
