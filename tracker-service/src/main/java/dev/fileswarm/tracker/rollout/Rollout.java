package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.peer.Sight;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A rollout as it was read from the store, with every due transition made.
 *
 * @param subscribers by name
 */
record Rollout(CurrentTag tag, RolloutDocument document, List<Subscriber> subscribers) {

    /** The last report of each subscriber that has sent one, whichever move it is about. */
    List<Report> reports() {
        return subscribers.stream()
                .flatMap(subscriber -> Stream.ofNullable(subscriber.stored()))
                .map(ReportDocument::report)
                .toList();
    }

    /** The subscribers as one reader sees them, by name. */
    List<SubscriberView> subscriberViews(Sight sight) {
        Set<String> required = Set.copyOf(document.required());
        Set<String> canaries = Set.copyOf(document.canaries());
        return subscribers.stream()
                .map(subscriber -> {
                    Subscriber seen = subscriber.seenWith(sight);
                    // Either flag would reveal that a subscriber was online after it blocked the reader.
                    boolean isRevealed = !sight.isHidden(subscriber.peer())
                            || seen.peer().lastSeenAt().isAfter(document.startedAt());
                    return SubscriberView.of(
                            seen,
                            seen.reportIn(document),
                            isRevealed && required.contains(seen.key()),
                            isRevealed && canaries.contains(seen.key()));
                })
                .toList();
    }
}
