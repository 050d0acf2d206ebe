package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.peer.Sight;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rollout as it was read from the store, with every due transition made.
 *
 * @param subscribers by name
 * @param uptime ends at the time of the read
 */
record Rollout(CurrentTag tag, RolloutDocument document, List<Subscriber> subscribers, Uptime uptime) {

    /** The rollout with every due transition made, and without the ephemeral members that have vanished. */
    static Rollout advanced(CurrentTag tag, RolloutDocument document, List<Subscriber> subscribers, Uptime uptime) {
        List<Subscriber> present = subscribers.stream()
                .filter(one -> !one.hasVanishedFrom(document))
                .toList();
        List<Participant> all = new Rollout(tag, document, present, uptime).participants();
        return new Rollout(tag, document.advanced(tag.strategy(), all, uptime), present, uptime);
    }

    private List<Participant> participants() {
        Strategy strategy = tag.strategy();
        return subscribers.stream()
                .map(one -> one.participantIn(document, strategy, tag.move().number()))
                .toList();
    }

    boolean hasNoEligibleCanary() {
        return document.state().hasNoEligibleCanary(tag.strategy(), participants());
    }

    /** Null outside a soak. */
    @Nullable
    Long soakRemainingSeconds() {
        Soak soak = document.soak();
        return soak == null ? null : soak.remainingSecondsAt(uptime.now());
    }

    /** Whether the canaries of a soak are live, and none of them would notice that its server fails. */
    boolean isSoakUnchecked() {
        Set<String> canaries = new HashSet<>(document.canaries());
        return document.soak() != null
                && document.state().haveCanariesPassed(tag.strategy(), participants())
                && subscribers.stream().noneMatch(one -> canaries.contains(one.key()) && one.health() != null);
    }

    List<PeerName> canariesUnseenSince(Instant time) {
        Set<String> canaries = new HashSet<>(document.canaries());
        return subscribers.stream()
                .filter(one -> canaries.contains(one.key()) && one.seenAt().isBefore(time))
                .map(one -> one.peer().name())
                .toList();
    }

    /** Whether a reader sees an online subscriber that is unhealthy on the version. */
    boolean isUnhealthyFor(Sight sight) {
        Strategy strategy = tag.strategy();
        return subscribers.stream()
                .map(one -> one.seenWith(sight)
                        .participantIn(document, strategy, tag.move().number()))
                .anyMatch(one -> one.isOnline() && one.isUnhealthyOnVersion());
    }

    Rollout retried() {
        return advanced(tag, document.retried(subscribers), subscribers, uptime);
    }

    Rollout promoted() {
        return advanced(tag, document.promoted(tag.strategy(), participants()), subscribers, uptime);
    }

    /** The last report of each subscriber that has sent one, whichever move it is about. */
    List<Report> reports() {
        return subscribers.stream()
                .flatMap(subscriber -> Stream.ofNullable(subscriber.stored()))
                .map(ReportDocument::report)
                .toList();
    }

    /**
     * The subscribers as one reader sees them, by name.
     *
     * @param showsReasons selects the subscribers whose own words the reader may see
     */
    List<SubscriberView> subscriberViews(Sight sight, Predicate<PeerName> showsReasons) {
        Set<String> required = document.awaited();
        Set<String> canaries = new HashSet<>(document.canaries());
        Set<String> admitted = new HashSet<>(document.state().admitted());
        boolean noEligibleCanary = hasNoEligibleCanary();
        Strategy strategy = tag.strategy();
        return subscribers.stream()
                .map(subscriber -> {
                    Subscriber seen = subscriber.seenWith(sight);
                    // Either flag would reveal that a subscriber was online after it blocked the reader.
                    boolean isRevealed = !sight.isHidden(subscriber.peer())
                            || seen.peer().lastSeenAt().isAfter(document.startedAt());
                    return SubscriberView.of(
                            seen,
                            seen.participantIn(document, strategy, tag.move().number()),
                            document,
                            isRevealed && required.contains(seen.key()),
                            isRevealed && canaries.contains(seen.key()),
                            !sight.isHidden(subscriber.peer()) && admitted.contains(seen.key()),
                            noEligibleCanary,
                            showsReasons.test(seen.peer().name()));
                })
                .toList();
    }
}
