package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.member.OutageGrace;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Joins a tag's subscriptions with presence and reports. */
@Component
class Subscribers {
    private final SubscriptionStore subscriptions;
    private final ReportStore reports;
    private final Peers peers;
    private final OutageGrace grace;
    private final Clock clock;

    Subscribers(SubscriptionStore subscriptions, ReportStore reports, Peers peers, OutageGrace grace, Clock clock) {
        this.subscriptions = subscriptions;
        this.reports = reports;
        this.peers = peers;
        this.grace = grace;
        this.clock = clock;
    }

    /** The tag's subscribers, by name. A subscription to a private artifact counts only for a reader. */
    List<Subscriber> of(TagId tag, Audience audience) {
        Map<String, Boolean> attachable = subscriptions.membersCovering(tag);
        Set<String> members = attachable.keySet();
        if (members.isEmpty()) return List.of();
        Map<String, ReportDocument> reported =
                reports.about(tag).stream().collect(Collectors.toMap(ReportDocument::member, Function.identity()));
        Instant now = clock.instant();
        return presenceOf(members.stream().map(Membership::nameIn).toList()).values().stream()
                .filter(peer -> members.contains(Membership.of(peer).text()) && audience.includes(peer))
                .map(peer -> new Subscriber(
                        peer,
                        reported.get(Membership.of(peer).text()),
                        !peer.online() && grace.excuses(peer.lastSeenAt(), now),
                        attachable.getOrDefault(Membership.of(peer).text(), false)))
                .sorted(Comparator.comparing(Subscriber::key))
                .toList();
    }

    /** The cache learns of another tracker's changes a moment late. Only a large rollout, which advances with a delay anyway, uses it. */
    private Map<PeerName, PeerInfo> presenceOf(List<PeerName> names) {
        return names.size() <= Backlog.SMALL_ROLLOUT ? peers.findAll(names) : peers.recallAll(names);
    }

    /** Deletes the reports of those peers that have vanished, so that the metrics stop counting them. A failure stays. */
    void forgetVanished(List<PeerName> names) {
        Instant now = clock.instant();
        reports.deleteAll(peers.recallAll(names).values().stream()
                .filter(peer -> peer.vanished() && !grace.excuses(peer.lastSeenAt(), now))
                .flatMap(peer -> reports.ofMember(Membership.of(peer).text()).stream())
                .filter(stored -> stored.report().state() != State.FAILED)
                .toList());
    }
}
