package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.OutageGrace;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Brings the stored record of a rollout up to date with its tag and its subscribers. Safe to run anywhere, at any time. */
@Component
class Reconciler {
    private final RolloutStore store;
    private final TagLookup tags;
    private final Subscribers subscribers;
    private final OutageGrace grace;
    private final RolloutMetrics metrics;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    Reconciler(
            RolloutStore store,
            TagLookup tags,
            Subscribers subscribers,
            OutageGrace grace,
            RolloutMetrics metrics,
            ApplicationEventPublisher events,
            Clock clock) {
        this.store = store;
        this.tags = tags;
        this.subscribers = subscribers;
        this.grace = grace;
        this.metrics = metrics;
        this.events = events;
        this.clock = clock;
    }

    /** Creates or advances the record as needed. Empty if the tag does not exist. */
    Optional<Rollout> reconcile(TagId id) {
        return update(id, (rollout, _) -> rollout);
    }

    /** Starts the next attempt. Empty if the tag does not exist. */
    Optional<Rollout> retry(TagId id) {
        return update(id, RolloutDocument::retried);
    }

    /** Reconciles those of the tags whose record is missing, outdated or gated. The others cost one query in all. */
    void reconcileDue(Collection<CurrentTag> current) {
        Map<String, RolloutDocument> stored =
                store.findAll(current.stream().map(CurrentTag::id).toList());
        for (CurrentTag tag : current) {
            RolloutDocument document = stored.get(tag.id().key());
            if (document == null
                    || document.counter() != tag.counter()
                    || document.phase().isGated()) {
                reconcile(tag.id());
            }
        }
    }

    private Optional<Rollout> update(TagId id, BiFunction<RolloutDocument, List<Subscriber>, RolloutDocument> request) {
        while (true) {
            // The record is read first, so that what replaces it is never derived from older data.
            RolloutDocument stored = store.find(id).orElse(null);
            CurrentTag tag = tags.find(id).orElse(null);
            if (tag == null) return Optional.empty();
            List<Subscriber> all = subscribers.of(id);
            RolloutDocument current = stored != null && stored.counter() == tag.counter()
                    ? stored
                    : RolloutDocument.start(tag, all, clock.instant());
            RolloutDocument requested = request.apply(current, all);
            List<RolloutState.Participant> participants = participants(requested, all);
            RolloutDocument next = requested.with(
                    requested.state().advance(tag.strategy(), participants),
                    participants.stream().anyMatch(RolloutState.Participant::online));
            if (!next.equals(stored)) {
                if (!store.compareAndSet(stored, next)) continue;
                if (!current.equals(stored) || next.phase() != current.phase()) metrics.entered(next.phase());
                if (!current.equals(stored) || !next.state().equals(current.state()))
                    events.publishEvent(new RolloutEvent.Assigned(id));
            }
            return Optional.of(new Rollout(tag, next, all));
        }
    }

    /**
     * After an outage every lease has expired, and the first subscriber to return would pass a gate alone. So subscribers
     * count as online until they have had time to reconnect. A canary that does not return in that time is replaced.
     */
    private List<RolloutState.Participant> participants(RolloutDocument rollout, List<Subscriber> all) {
        Instant now = clock.instant();
        return all.stream()
                .map(one -> new RolloutState.Participant(
                        one.key(),
                        one.peer().online() || grace.excuses(one.peer().lastSeenAt(), now),
                        one.reportIn(rollout).state()))
                .toList();
    }
}
