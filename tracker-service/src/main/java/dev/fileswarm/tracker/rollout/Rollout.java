package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.Strategy;
import dev.fileswarm.tracker.peer.Sight;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A rollout as it was read from the store, with every due transition made.
 *
 * @param subscribers by name
 */
record Rollout(CurrentTag tag, RolloutDocument document, List<Subscriber> subscribers) {

    /** The rollout with every due transition made, and without the ephemeral members that have vanished. */
    static Rollout advanced(CurrentTag tag, RolloutDocument document, List<Subscriber> subscribers) {
        List<Subscriber> present = subscribers.stream()
                .filter(one -> !one.hasVanishedFrom(document))
                .toList();
        List<Participant> all = new Rollout(tag, document, present).participants();
        return new Rollout(tag, document.advanced(tag.strategy(), all), present);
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

    Rollout retried() {
        return advanced(tag, document.retried(subscribers), subscribers);
    }

    Rollout promoted() {
        return advanced(tag, document.promoted(tag.strategy(), participants()), subscribers);
    }

    /** The last report of each subscriber that has sent one, whichever move it is about. */
    List<Report> reports() {
        return subscribers.stream()
                .flatMap(subscriber -> Stream.ofNullable(subscriber.stored()))
                .map(ReportDocument::report)
                .toList();
    }

    /** The subscribers as one reader sees them, by name. */
    List<SubscriberView> subscriberViews(Sight sight) {
        Set<String> required = new HashSet<>(document.required());
        Set<String> canaries = new HashSet<>(document.canaries());
        Set<String> admitted = new HashSet<>(document.state().admitted());
        boolean noEligibleCanary = hasNoEligibleCanary();
        return subscribers.stream()
                .map(subscriber -> {
                    Subscriber seen = subscriber.seenWith(sight);
                    // Either flag would reveal that a subscriber was online after it blocked the reader.
                    boolean isRevealed = !sight.isHidden(subscriber.peer())
                            || seen.peer().lastSeenAt().isAfter(document.startedAt());
                    return SubscriberView.of(
                            seen,
                            document,
                            isRevealed && required.contains(seen.key()),
                            isRevealed && canaries.contains(seen.key()),
                            !sight.isHidden(subscriber.peer()) && admitted.contains(seen.key()),
                            noEligibleCanary);
                })
                .toList();
    }
}
