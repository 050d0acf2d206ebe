package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ReadersChanged;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.peer.PeerEvent;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Coalesces changes to subscribers, and a few times a second advances and announces the rollouts that they affect.
 * What a crash or a store failure loses here, {@link RolloutSweeper} finds.
 */
@Component
class PendingChanges {
    private static final Logger LOG = LoggerFactory.getLogger(PendingChanges.class);
    private static final long FLUSH_EVERY_MILLIS = 200;
    private static final long RECORD_EVERY_MILLIS = 1_000;

    private final Set<PeerName> peers = ConcurrentHashMap.newKeySet();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
    private final Set<TagId> reported = ConcurrentHashMap.newKeySet();

    private final Set<TagId> unrecorded = ConcurrentHashMap.newKeySet();
    private final SubscriptionStore store;
    private final Subscribers subscribers;
    private final SubscribedTags subscribedTags;
    private final Reconciler reconciler;
    private final Backlog backlog;
    private final MoveHistory history;
    private final ApplicationEventPublisher events;
    private final TagLookup tags;

    PendingChanges(
            SubscriptionStore store,
            Subscribers subscribers,
            SubscribedTags subscribedTags,
            Reconciler reconciler,
            Backlog backlog,
            MoveHistory history,
            ApplicationEventPublisher events,
            TagLookup tags) {
        this.store = store;
        this.subscribers = subscribers;
        this.subscribedTags = subscribedTags;
        this.reconciler = reconciler;
        this.backlog = backlog;
        this.history = history;
        this.events = events;
        this.tags = tags;
    }

    @EventListener({PeerEvent.CameOnline.class, PeerEvent.WentOffline.class, PeerEvent.GroupsChanged.class})
    void peerChanged(PeerEvent event) {
        peers.add(event.name());
    }

    @EventListener
    void on(ReadersChanged event) {
        tags.ofArtifacts(List.of(event.artifact())).forEach(tag -> backlog.add(tag.id()));
    }

    /** Notes subscriptions that a peer has added or dropped. */
    void subscriptionsChanged(Collection<Subscription> changed) {
        subscriptions.addAll(changed);
    }

    /** Notes that a subscriber of the tag has reported a new state. */
    void stateChanged(TagId tag) {
        reported.add(tag);
        backlog.add(tag);
    }

    @Scheduled(fixedDelay = FLUSH_EVERY_MILLIS)
    void flush() {
        List<TagId> due = List.of();
        try {
            Set<Subscription> affected = drain(subscriptions);
            List<SubscriptionsDocument> sets = store.ofPeers(drain(peers));
            if (!sets.isEmpty())
                subscribers.forgetVanished(
                        sets.stream().map(SubscriptionsDocument::peer).toList());
            sets.forEach(set -> affected.addAll(set.subscriptions()));
            subscribedTags.of(affected).forEach(tag -> backlog.add(tag.id()));
            due = backlog.tick();
            for (TagId tag : due) {
                if (reported.remove(tag)) unrecorded.add(tag);
            }
            reconciler.reconcileDue(subscribedTags.existing(due));
        } catch (RuntimeException e) {
            LOG.debug("Could not advance rollouts; the next sweep will", e);
        }
        due.forEach(this::announce);
    }

    /** Tells the streams that watch the tag to read it again. */
    void announce(TagId tag) {
        events.publishEvent(new RolloutEvent.Progressed(tag));
    }

    /** Records outcomes before later reports replace them, as a restart of a subscriber does. */
    @Scheduled(fixedDelay = RECORD_EVERY_MILLIS)
    void recordOutcomes() {
        try {
            drain(unrecorded).forEach(history::record);
        } catch (RuntimeException e) {
            LOG.debug("Could not record the outcomes of rollouts; the next move of each tag will", e);
        }
    }

    private static <T> Set<T> drain(Set<T> pending) {
        Set<T> taken = new HashSet<>(pending);
        pending.removeAll(taken);
        return taken;
    }
}
