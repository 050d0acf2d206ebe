package dev.fileswarm.tracker.rollout;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.RolloutStatus;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.artifact.Audience;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.member.OutageGrace;
import dev.fileswarm.tracker.shared.Caches;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.store.Together;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Answers questions about rollouts. Every answer reconciles the rollouts that it shows. */
@Component
class RolloutQueries {
    /** Bounds the work for a page whose status filter matches few rollouts. */
    private static final int MAX_SCANNED = Page.MAX_LIMIT;

    private static final int BATCHES_AT_ONCE = 2;
    private static final int READS_PER_BATCH = 100;
    private static final int MAX_PAGED = 20;
    private static final Duration PAGED_FOR = Duration.ofSeconds(2);

    /** Concurrent readers of one rollout share one pass over its subscribers. */
    private final Together<TagId, Optional<Rollout>> reads =
            new Together<>(BATCHES_AT_ONCE, READS_PER_BATCH, this::readAll);

    /** What the first page of a list of subscribers was cut from, so that the further pages do not each read all subscribers. */
    private final Cache<TagId, Rollout> paged =
            Caches.builder().maximumSize(MAX_PAGED).expireAfterWrite(PAGED_FOR).build();

    private final RolloutStore store;
    private final OutageGrace grace;
    private final Clock clock;
    private final Reconciler reconciler;
    private final TagLookup tags;
    private final SubscribedTags subscribedTags;
    private final SubscriptionStore subscriptions;

    /** Selects rollouts. With neither an owner nor a name, only those that have subscribers match. */
    record Filter(
            @Nullable PeerName owner,
            @Nullable String name,
            @Nullable RolloutStatus status,
            Predicate<Audience> isVisible) {}

    RolloutQueries(
            RolloutStore store,
            OutageGrace grace,
            Clock clock,
            Reconciler reconciler,
            TagLookup tags,
            SubscribedTags subscribedTags,
            SubscriptionStore subscriptions) {
        this.store = store;
        this.grace = grace;
        this.clock = clock;
        this.reconciler = reconciler;
        this.tags = tags;
        this.subscribedTags = subscribedTags;
        this.subscriptions = subscriptions;
    }

    Optional<RolloutView> find(TagId id, Sight sight) {
        return reads.ask(id).flatMap(rollout -> view(rollout, sight));
    }

    RolloutView get(TagId id, Sight sight) {
        return find(id, sight).orElseThrow(() -> tags.notFound(id));
    }

    /** By {@link TagId#key}. */
    Page<RolloutView> list(Filter filter, @Nullable String after, int limit, Sight sight) {
        String previous = Objects.requireNonNullElse(Cursor.ROLLOUTS.key(after), "");
        List<TagId> remaining = candidates(filter).stream()
                .filter(tag -> filter.isVisible().test(tag.audience()))
                .map(CurrentTag::id)
                .filter(id -> id.key().compareTo(previous) > 0)
                .sorted(Comparator.comparing(TagId::key))
                .toList();
        List<RolloutView> items = new ArrayList<>();
        int scanned = 0;
        while (scanned < Math.min(remaining.size(), MAX_SCANNED) && items.size() < limit) {
            find(remaining.get(scanned++), sight)
                    .filter(view -> filter.status() == null || view.status() == filter.status())
                    .ifPresent(items::add);
        }
        return new Page<>(
                items,
                scanned < remaining.size()
                        ? Cursor.ROLLOUTS.behind(remaining.get(scanned - 1).key())
                        : null);
    }

    /** By name. */
    Page<SubscriberView> subscribers(
            TagId id,
            @Nullable State state,
            @Nullable String after,
            int limit,
            Sight sight,
            Predicate<PeerName> showsReasons) {
        String previous = Objects.requireNonNullElse(Cursor.SUBSCRIBERS.key(after), "");
        List<SubscriberView> matching = readForPage(id, after == null).subscriberViews(sight, showsReasons).stream()
                .filter(view ->
                        (state == null || view.state() == state) && view.key().compareTo(previous) > 0)
                .limit(limit + 1L)
                .toList();
        return Page.cut(matching, limit, view -> Cursor.SUBSCRIBERS.behind(view.key()));
    }

    /** Empty if the rollout's version was removed after it was read. */
    Optional<RolloutView> view(Rollout rollout, Sight sight) {
        return tags.view(rollout.tag(), sight)
                .map(move -> RolloutView.of(
                        rollout, move.version(), sight, move.version().completeCopies() == 0 && isRecovering(rollout)));
    }

    /** Whether the fleet is older than the tracker's start or outage, and has not had the time to announce its holdings again. */
    private boolean isRecovering(Rollout rollout) {
        Instant now = clock.instant();
        return rollout.subscribers().stream()
                .anyMatch(one -> grace.excuses(one.peer().registeredAt(), now));
    }

    private Rollout readForPage(TagId id, boolean isFirstPage) {
        Rollout known = isFirstPage ? null : paged.getIfPresent(id);
        if (known != null && store.isCurrent(known.document())) return known;
        Rollout rollout = reads.ask(id).orElseThrow(() -> tags.notFound(id));
        if (rollout.subscribers().size() > Backlog.SMALL_ROLLOUT) paged.put(id, rollout);
        return rollout;
    }

    private List<Optional<Rollout>> readAll(List<TagId> ids) {
        Map<TagId, Optional<Rollout>> read = new HashMap<>();
        return ids.stream()
                .map(id -> read.computeIfAbsent(id, reconciler::reconcile))
                .toList();
    }

    private List<CurrentTag> candidates(Filter filter) {
        PeerName owner = filter.owner();
        String name = filter.name();
        if (name != null)
            return owner == null ? tags.ofName(name) : tags.ofArtifacts(List.of(ArtifactIds.of(owner, name)));
        return owner == null ? subscribedTags.of(subscriptions.distinct()) : tags.ofOwners(List.of(owner));
    }
}
