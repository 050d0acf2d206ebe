package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.member.OutageGrace;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Brings the stored record of a rollout up to date with its tag and its subscribers. Safe to run anywhere, at any time. */
@Component
class Reconciler {
    private final RolloutStore store;
    private final TagLookup tags;
    private final Subscribers subscribers;
    private final Backlog backlog;
    private final SoakTimer soakTimer;
    private final RolloutMetrics metrics;
    private final ApplicationEventPublisher events;
    private final OutageGrace grace;
    private final Clock clock;

    Reconciler(
            RolloutStore store,
            TagLookup tags,
            Subscribers subscribers,
            Backlog backlog,
            SoakTimer soakTimer,
            RolloutMetrics metrics,
            ApplicationEventPublisher events,
            OutageGrace grace,
            Clock clock) {
        this.store = store;
        this.tags = tags;
        this.subscribers = subscribers;
        this.backlog = backlog;
        this.soakTimer = soakTimer;
        this.metrics = metrics;
        this.events = events;
        this.grace = grace;
        this.clock = clock;
    }

    /** Creates or advances the record as needed. Empty if the tag does not exist. */
    Optional<Rollout> reconcile(TagId id) {
        return update(id, UnaryOperator.identity());
    }

    /** Starts the next attempt. Empty if the tag does not exist. */
    Optional<Rollout> retry(TagId id) {
        return update(id, Rollout::retried);
    }

    /** See {@link RolloutState#promote}. Empty if the tag does not exist. */
    Optional<Rollout> promote(TagId id) {
        return update(id, Rollout::promoted);
    }

    /** Reconciles those of the tags whose record is missing, outdated or open. The others cost one query in all. */
    void reconcileDue(Collection<CurrentTag> current) {
        Map<String, RolloutDocument> stored =
                store.findAll(current.stream().map(CurrentTag::id).toList());
        for (CurrentTag tag : current) {
            RolloutDocument document = stored.get(tag.id().key());
            if (document == null
                    || document.counter() != tag.counter()
                    || document.state().isOpen()) {
                reconcile(tag.id());
            }
        }
    }

    private Optional<Rollout> update(TagId id, UnaryOperator<Rollout> request) {
        while (true) {
            // The record is read first, so that what replaces it is never derived from older data.
            RolloutDocument stored = store.find(id).orElse(null);
            CurrentTag tag = tags.find(id).orElse(null);
            if (tag == null) return Optional.empty();
            List<Subscriber> all = subscribers.of(id, tag.audience());
            backlog.counted(id, all.size());
            Instant now = clock.instant();
            RolloutDocument current = stored != null && stored.counter() == tag.counter()
                    ? stored
                    : RolloutDocument.start(tag, stored, all, now);
            Rollout rollout = request.apply(Rollout.advanced(tag, current, all, new Uptime(grace.upSince(now), now)));
            if (!rollout.document().equals(stored)) {
                if (!store.compareAndSet(stored, rollout.document())) continue;
                announce(
                        id,
                        stored,
                        rollout.document(),
                        all.isEmpty() && tag.move().isChained());
            }
            soakTimer.set(rollout);
            return Optional.of(rollout);
        }
    }

    /** Only a new move, phase or attempt goes to all subscribers, so that each gets a few events however many batches there are. */
    private void announce(TagId id, @Nullable RolloutDocument former, RolloutDocument next, boolean isOnlySynced) {
        if (former == null || former.counter() != next.counter() || former.phase() != next.phase()) {
            metrics.entered(next.phase());
            // An assignment is sent at once. The members of a sync have the change already, and need the processors for
            // it.
            events.publishEvent(
                    isOnlySynced ? new RolloutEvent.Progressed(id) : new RolloutEvent.Assigned(id, List.of()));
        } else if (former.attempt() != next.attempt()) {
            events.publishEvent(new RolloutEvent.Assigned(id, List.of()));
        } else {
            List<PeerName> reassigned = next.state().reassignedSince(former.state()).stream()
                    .map(PeerName::new)
                    .toList();
            if (!reassigned.isEmpty()) events.publishEvent(new RolloutEvent.Assigned(id, reassigned));
        }
    }
}
