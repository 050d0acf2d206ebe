package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.store.Together;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Stores subscribers' reports. A failure, an unhealthy server, and any new state in a small rollout, takes effect before the subscriber is answered;
 * other changes wait in the {@link Backlog}. Concurrent requests share one bulk write.
 */
@Component
class Reports {
    private static final int BATCHES_AT_ONCE = 2;
    private static final int REQUESTS_PER_BATCH = 250;

    private final Together<Request, Boolean> batches =
            new Together<>(BATCHES_AT_ONCE, REQUESTS_PER_BATCH, this::storeAll);

    private final ReportStore store;
    private final RolloutStore rollouts;
    private final SubscriptionStore subscriptions;
    private final SubscribedTags tags;
    private final Reconciler reconciler;
    private final Backlog backlog;
    private final PendingChanges pending;
    private final RolloutMetrics metrics;
    private final Limits limits;
    private final Clock clock;

    private record Request(Membership member, Map<TagId, Report> reports) {}

    Reports(
            ReportStore store,
            RolloutStore rollouts,
            SubscriptionStore subscriptions,
            SubscribedTags tags,
            Reconciler reconciler,
            Backlog backlog,
            PendingChanges pending,
            RolloutMetrics metrics,
            Limits limits,
            Clock clock) {
        this.store = store;
        this.rollouts = rollouts;
        this.subscriptions = subscriptions;
        this.tags = tags;
        this.reconciler = reconciler;
        this.backlog = backlog;
        this.pending = pending;
        this.metrics = metrics;
        this.limits = limits;
        this.clock = clock;
    }

    /** Ignores reports about tags that do not exist, or that the member does not subscribe to or may not read. */
    void accept(Membership member, Map<TagId, Report> reports) {
        limits.take(Rate.REPORTS_PER_PEER, member.name().lowerCase());
        batches.ask(new Request(member, reports));
    }

    private List<Boolean> storeAll(List<Request> requests) {
        List<CurrentTag> existing = tags.existing(requests.stream()
                .flatMap(request -> request.reports().keySet().stream())
                .toList());
        Map<String, ReportDocument> accepted =
                accepted(requests, existing.stream().collect(Collectors.toMap(CurrentTag::id, tag -> tag)));
        Map<String, ReportDocument> former = store.findAll(accepted.keySet()).stream()
                .filter(one -> !one.restored())
                .collect(Collectors.toMap(ReportDocument::id, one -> one));

        List<ReportDocument> changed = accepted.values().stream()
                .filter(one -> !one.hasSameReportAs(former.get(one.id())))
                .toList();
        List<ReportDocument> repeated = repeatedInSoak(accepted.values(), former, existing);
        store.saveAll(Stream.concat(changed.stream(), repeated.stream()).toList());
        repeated.forEach(one -> backlog.add(TagId.parse(one.rollout())));

        Set<TagId> urgent = new HashSet<>();
        for (ReportDocument one : changed) {
            ReportDocument before = former.get(one.id());
            if (before == null || !hasSameState(before.report(), one.report()))
                metrics.reported(one.report().state());
            else if (hasSameEffect(before.report(), one.report())) continue;
            TagId tag = TagId.parse(one.rollout());
            pending.stateChanged(tag);
            if (backlog.isSmall(tag)
                    || one.report().state() == State.FAILED
                    || one.report().isUnhealthy()) urgent.add(tag);
        }
        reconciler.reconcileDue(
                existing.stream().filter(tag -> urgent.contains(tag.id())).toList());
        urgent.stream().filter(backlog::isSmall).forEach(pending::announce);
        return Collections.nCopies(requests.size(), true);
    }

    /** An unchanged report is worth a write only in a soak, where it shows that a live subscriber still runs. */
    private List<ReportDocument> repeatedInSoak(
            Collection<ReportDocument> accepted, Map<String, ReportDocument> former, List<CurrentTag> existing) {
        List<ReportDocument> repeated = accepted.stream()
                .filter(one -> one.report().state() == State.LIVE)
                .flatMap(one -> Stream.ofNullable(former.get(one.id()))
                        .filter(one::hasSameReportAs)
                        .map(before -> before.repeatedAt(one.receivedAt())))
                .toList();
        if (repeated.isEmpty()) return List.of();
        List<TagId> withSoak = existing.stream()
                .filter(tag -> tag.strategy().soakSeconds() != null)
                .map(CurrentTag::id)
                .toList();
        Set<String> soaking = rollouts.findAll(withSoak).values().stream()
                .filter(rollout -> rollout.state().isSoaking())
                .map(RolloutDocument::id)
                .collect(Collectors.toSet());
        return repeated.stream().filter(one -> soaking.contains(one.rollout())).toList();
    }

    private static boolean hasSameState(Report one, Report other) {
        return one.counter() == other.counter() && one.attempt() == other.attempt() && one.state() == other.state();
    }

    /** Whether two reports of one state mean the same for the rollout and for the tag's history. */
    private static boolean hasSameEffect(Report one, Report other) {
        return one.isBlocked() == other.isBlocked()
                && one.isUnconfirmed() == other.isUnconfirmed()
                && Objects.equals(one.attachments(), other.attachments())
                && Objects.equals(one.health(), other.health());
    }

    /** The reports to keep, by id. Of a subscriber's two reports about one tag, the later wins. */
    private Map<String, ReportDocument> accepted(List<Request> requests, Map<TagId, CurrentTag> existing) {
        Map<Membership, SubscriptionsDocument> sets =
                subscriptions.ofMembers(requests.stream().map(Request::member).toList());
        BiPredicate<Membership, CurrentTag> readable = tags.readable(sets.keySet(), existing.values());
        Instant now = clock.instant();
        Map<String, ReportDocument> accepted = new HashMap<>();
        for (Request request : requests) {
            SubscriptionsDocument set = sets.get(request.member());
            if (set == null) continue;
            request.reports().forEach((tag, report) -> {
                CurrentTag current = existing.get(tag);
                if (current == null || !set.covers(tag) || !readable.test(request.member(), current)) return;
                ReportDocument document = new ReportDocument(tag.key(), set.member(), report, now);
                accepted.put(document.id(), document);
            });
        }
        return accepted;
    }
}
