package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.artifact.TagId;
import java.time.Instant;
import java.util.HashSet;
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
 * @param revision grows with every update since that move
 * @param required the subscribers that were online at the start or the last retry, in lower case
 * @param losses null if a tracker before 0.4.0 wrote the record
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
        Phase phase,
        @Nullable Phase haltedIn,
        int attempt,
        List<String> canaries,
        @Nullable Batch batch,
        @Nullable Losses losses,
        @Nullable Boolean idle,
        @Nullable Integer stuck,
        @Nullable Soak soak,
        List<String> haltedBy) {

    RolloutDocument {
        if (haltedBy == null) haltedBy = List.of();
    }

    static RolloutDocument start(
            CurrentTag tag, @Nullable RolloutDocument superseded, List<Subscriber> subscribers, Instant now) {
        RolloutState first = RolloutState.start(tag.strategy(), superseded == null ? null : superseded.batch());
        return new RolloutDocument(
                tag.id().key(),
                tag.counter(),
                0,
                now,
                online(subscribers),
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
        return revised(online, state().retry(new HashSet<>(online)), idle, stuck, List.of());
    }

    RolloutDocument promoted(Strategy strategy, List<Participant> all) {
        return revised(required, state().promote(strategy, all), idle, stuck, haltedBy);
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
        return revised(
                required,
                next,
                isIdle ? Boolean.TRUE : null,
                offline > 0 && next.isOpen() ? Integer.valueOf((int) offline) : null,
                halts ? Participant.names(all, Participant::isUnhealthyOnVersion) : haltedBy);
    }

    private static List<String> online(List<Subscriber> subscribers) {
        return subscribers.stream()
                .filter(subscriber -> subscriber.peer().online())
                .map(Subscriber::key)
                .toList();
    }

    RolloutState state() {
        return new RolloutState(
                phase, haltedIn, attempt, canaries, batch, Objects.requireNonNullElse(losses, Losses.NONE), soak);
    }

    /** The next revision, or this one if nothing has changed. */
    private RolloutDocument revised(
            List<String> nextRequired,
            RolloutState next,
            @Nullable Boolean nextIdle,
            @Nullable Integer nextStuck,
            List<String> nextHaltedBy) {
        if (next.equals(state()) && Objects.equals(nextIdle, idle) && Objects.equals(nextStuck, stuck)) return this;
        return new RolloutDocument(
                id,
                counter,
                revision + 1,
                startedAt,
                nextRequired,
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
