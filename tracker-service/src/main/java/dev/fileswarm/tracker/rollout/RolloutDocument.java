package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The stored record of a tag's last rollout.
 *
 * @param id see {@link TagId#key}
 * @param counter the counter of the tag move
 * @param revision the number of updates since that move
 * @param required the subscribers that were online at the start or the last retry, in lower case
 * @param idle true while the rollout is gated and no subscriber is online; otherwise null
 */
@Document(RolloutStore.ROLLOUTS)
record RolloutDocument(
        @Id String id,
        long counter,
        long revision,
        Instant startedAt,
        List<String> required,
        Phase phase,
        @Nullable Phase haltedIn,
        int attempt,
        List<String> canaries,
        @Nullable Boolean idle) {

    static RolloutDocument start(CurrentTag tag, List<Subscriber> subscribers, Instant now) {

        Phase first = RolloutState.start(tag.strategy()).phase();
        return new RolloutDocument(
                tag.id().key(), tag.counter(), 0, now, online(subscribers), first, null, 0, List.of(), null);
    }

    /** The next attempt, which requires the subscribers that are online now. */
    RolloutDocument retried(List<Subscriber> subscribers) {
        List<String> online = online(subscribers);
        RolloutState next = state().retry(online);
        return new RolloutDocument(
                id,
                counter,
                revision + 1,
                startedAt,
                online,
                next.phase(),
                next.haltedIn(),
                next.attempt(),
                next.canaries(),
                idle);
    }

    private static List<String> online(List<Subscriber> subscribers) {
        return subscribers.stream()
                .filter(subscriber -> subscriber.peer().online())
                .map(Subscriber::key)
                .toList();
    }

    RolloutState state() {
        return new RolloutState(phase, haltedIn, attempt, canaries);
    }

    /** The next revision, or this one if nothing has changed. */
    RolloutDocument with(RolloutState next, boolean isAnyOnline) {
        Boolean nextIdle = (next.phase().isGated() && !isAnyOnline) ? Boolean.TRUE : null;
        if (next.equals(state()) && Objects.equals(nextIdle, idle)) return this;
        return new RolloutDocument(
                id,
                counter,
                revision + 1,
                startedAt,
                required,
                next.phase(),
                next.haltedIn(),
                next.attempt(),
                next.canaries(),
                nextIdle);
    }
}
