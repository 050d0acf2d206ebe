package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.artifact.TagId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The stored record of a tag's last rollout.
 *
 * @param id see {@link TagId#key}
 * @param counter the counter of the tag move
 * @param revision grows with every update since that move
 * @param required the subscribers that were online at the start or the last retry, in lower case
 * @param returning the subscribers that may only have been offline then because the tracker was; null for none. Each becomes
 *     required when it reconnects, and is dropped when its grace period ends
 * @param idle true while the rollout is gated and no subscriber is online; otherwise null
 * @param stuck how many subscribers are offline and keep a place as a canary or in the batch; null for none
 * @param haltedBy the subscribers that were unhealthy when it halted, and may have recovered since
 */
@Document(RolloutStore.ROLLOUTS)
record RolloutDocument(
        @Id String id,
        long counter,
        long revision,
        Instant startedAt,
        List<String> required,
        @Nullable List<String> returning,
        Phase phase,
        @Nullable Phase haltedIn,
        int attempt,
        List<String> canaries,
        @Nullable Batch batch,
        Losses losses,
        @Nullable Boolean idle,
        @Nullable Integer stuck,
        @Nullable Soak soak,
        List<String> haltedBy) {

    static RolloutDocument start(
            CurrentTag tag, @Nullable RolloutDocument superseded, List<Subscriber> subscribers, Instant now) {
        RolloutState first = RolloutState.start(tag.strategy(), superseded == null ? null : superseded.batch());
        return new RolloutDocument(
                tag.id().key(),
                tag.counter(),
                0,
                now,
                online(subscribers),
                nullIfEmpty(excused(subscribers)),
                first.phase(),
                null,
                0,
                List.of(),
                first.batch(),
                first.losses(),
                null,
                null,
                first.soak(),
                List.of());
    }

    /** The next attempt, which requires the subscribers that are online now. */
    RolloutDocument retried(List<Subscriber> subscribers) {
        List<String> online = online(subscribers);
        return revised(online, excused(subscribers), state().retry(new HashSet<>(online)), idle, stuck, List.of());
    }

    RolloutDocument promoted(Strategy strategy, List<Participant> all) {
        return revised(required, stillReturning(), state().promote(strategy, all), idle, stuck, haltedBy);
    }

    /** The record with every due transition made. */
    RolloutDocument advanced(Strategy strategy, List<Participant> all, Uptime uptime) {
        RolloutState next = state().advance(strategy, all, uptime);
        boolean halts = phase != Phase.HALTED && next.phase() == Phase.HALTED && !strategy.rollback();
        boolean isIdle = next.phase().isGated() && all.stream().noneMatch(Participant::isExpected);
        long offline = all.stream()
                .filter(Participant.among(next.admitted()))
                .filter(one -> !one.isExpected() && !one.hasOutcome())
                .count();
        List<Participant> awaited =
                all.stream().filter(Participant.among(stillReturning())).toList();
        return revised(
                Stream.concat(required.stream(), Participant.names(awaited, Participant::isOnline).stream())
                        .toList(),
                Participant.names(awaited, one -> one.presence() == Participant.Presence.EXCUSED),
                next,
                isIdle ? Boolean.TRUE : null,
                offline > 0 && next.isOpen() ? Integer.valueOf((int) offline) : null,
                halts ? Participant.names(all, Participant::isUnhealthyOnVersion) : haltedBy);
    }

    /** The subscribers that have to be live for the rollout to be complete. */
    Set<String> awaited() {
        Set<String> awaited = new HashSet<>(required);
        awaited.addAll(stillReturning());
        return awaited;
    }

    private List<String> stillReturning() {
        return returning == null ? List.of() : returning;
    }

    private static @Nullable List<String> nullIfEmpty(List<String> names) {
        return names.isEmpty() ? null : names;
    }

    private static List<String> excused(List<Subscriber> subscribers) {
        return subscribers.stream()
                .filter(Subscriber::excused)
                .map(Subscriber::key)
                .toList();
    }

    private static List<String> online(List<Subscriber> subscribers) {
        return subscribers.stream()
                .filter(subscriber -> subscriber.peer().online())
                .map(Subscriber::key)
                .toList();
    }

    RolloutState state() {
        return new RolloutState(phase, haltedIn, attempt, canaries, batch, losses, soak);
    }

    /** The next revision, or this one if nothing has changed. */
    private RolloutDocument revised(
            List<String> nextRequired,
            List<String> nextReturning,
            RolloutState next,
            @Nullable Boolean nextIdle,
            @Nullable Integer nextStuck,
            List<String> nextHaltedBy) {
        if (next.equals(state())
                && nextReturning.equals(stillReturning())
                && Objects.equals(nextIdle, idle)
                && Objects.equals(nextStuck, stuck)) return this;
        return new RolloutDocument(
                id,
                counter,
                revision + 1,
                startedAt,
                nextRequired,
                nullIfEmpty(nextReturning),
                next.phase(),
                next.haltedIn(),
                next.attempt(),
                next.canaries(),
                next.batch(),
                next.losses(),
                nextIdle,
                nextStuck,
                next.soak(),
                nextHaltedBy);
    }
}
