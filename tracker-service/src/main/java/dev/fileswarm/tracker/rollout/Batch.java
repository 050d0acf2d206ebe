package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.rollout.Participant.among;
import static dev.fileswarm.tracker.rollout.Participant.names;

import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The places in which subscribers switch: a sliding window, like Kubernetes' {@code maxUnavailable}. Names are in lower case.
 *
 * @param switching may switch, and keep their places until they are live, also while they are offline
 * @param finishing had a place in the superseded rollout, and keep it while its hook may still be running
 * @param deferred would switch all at once because of a release or a halt, and are held back from that
 * @param lost how many subscribers have left the rollout while they were switching
 */
record Batch(List<String> switching, List<String> finishing, List<String> deferred, int lost) {
    static final Batch EMPTY = new Batch(List.of(), List.of(), List.of(), 0);

    /** The batch with which the tag's next rollout starts. */
    Batch superseded() {
        return new Batch(List.of(), union(switching, finishing), List.of(), 0);
    }

    /** Frees the places of the subscribers that are done or gone. A failure that stops the rollout is the first to be retried. */
    Batch settle(Strategy strategy, List<Participant> all, Predicate<Participant> hasPassed) {
        Predicate<Participant> isDone = hasPassed.or(one -> one.is(State.FAILED) && !strategy.stopsAtAnyFailure());
        Predicate<Participant> hasNotBegun = one -> one.isExpected() && one.is(State.WAITING) && !one.blocked();
        return new Batch(
                names(all, among(switching).and(isDone.negate())),
                names(all, among(finishing).and(hasNotBegun)),
                names(all, among(deferred).and(one -> !one.is(State.LIVE))),
                lost + switching.size() - names(all, among(switching)).size());
    }

    /**
     * Gives the free places to eligible subscribers that are online and have staged the version. Unhealthy ones go first, since their
     * switch takes no server away, so places are left free for those that are about to stage it. A rollback waits for no download.
     */
    Batch admit(Strategy strategy, List<Participant> all, Predicate<Participant> isEligible) {
        int size = strategy.batchAmong(
                (int) all.stream().filter(Participant::isOnline).count());
        int free = size - switching.size() - finishing.size();
        List<Participant> queue = all.stream()
                .filter(isEligible
                        .and(Participant::isOnline)
                        .and(among(union(switching, finishing)).negate()))
                .toList();
        Predicate<Participant> isStaged = one -> one.is(State.STAGED);
        Predicate<Participant> isStaging =
                one -> (one.is(State.WAITING) && !one.blocked()) || (one.is(State.DOWNLOADING) && !strategy.rollback());
        Predicate<Participant> goesFirst = one -> one.condition() == Participant.Condition.FORMER_TROUBLE;
        int reserved = names(queue, goesFirst.and(isStaged.or(isStaging))).size();
        List<String> admitted = union(
                Participant.pick(free, names(queue, isStaged.and(goesFirst))),
                Participant.pick(free - reserved, names(queue, isStaged.and(one -> !one.isUnhealthy()))));
        return new Batch(union(switching, admitted), finishing, deferred, lost);
    }

    Batch freeing(List<String> names) {
        return new Batch(
                switching.stream().filter(name -> !names.contains(name)).toList(), finishing, deferred, lost);
    }

    Batch deferring(List<String> names) {
        return new Batch(switching, finishing, names, lost);
    }

    /** Frees the places of the subscribers that are not online. */
    Batch retried(Set<String> online) {
        return new Batch(switching.stream().filter(online::contains).toList(), finishing, deferred, 0);
    }

    private static List<String> union(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }
}
