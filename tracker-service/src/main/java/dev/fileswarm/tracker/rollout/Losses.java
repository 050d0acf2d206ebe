package dev.fileswarm.tracker.rollout;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The subscribers that have left a rollout in its current attempt, although the version may be why. A machine that is killed or evicted
 * cannot report a failure. Names are in lower case.
 *
 * @param exposed the canaries that may have switched; until the release, each one that leaves is lost
 * @param canaries the lost canaries
 * @param others those that left while they had a place in the batch
 */
record Losses(List<String> exposed, List<String> canaries, List<String> others) {
    static final Losses NONE = new Losses(List.of(), List.of(), List.of());

    /** One loss after the canaries may be a reclaimed spot instance. */
    private static final int MAX_OTHERS = 1;

    /** Adds the exposed and the switching subscribers that are gone. */
    Losses count(List<String> switching, List<Participant> all) {
        Set<String> present = all.stream().map(Participant::name).collect(Collectors.toSet());
        Predicate<String> isGone = name -> !present.contains(name);
        return new Losses(
                exposed.stream().filter(present::contains).toList(),
                Stream.concat(canaries.stream(), exposed.stream().filter(isGone))
                        .toList(),
                Stream.concat(others.stream(), switching.stream().filter(isGone.and(name -> !exposed.contains(name))))
                        .toList());
    }

    Losses exposing(List<String> names) {
        return new Losses(names, canaries, others);
    }

    Losses retried(Set<String> online) {
        return NONE.exposing(exposed.stream().filter(online::contains).toList());
    }

    boolean areTooMany() {
        return !canaries.isEmpty() || others.size() > MAX_OTHERS;
    }

    List<String> names() {
        return Stream.concat(canaries.stream(), others.stream()).toList();
    }
}
