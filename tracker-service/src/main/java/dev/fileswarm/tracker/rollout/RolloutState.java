package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.Strategy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a rollout. It has no clock and does no I/O.
 *
 * <pre>
 * from      to        when
 * staging   halted    any subscriber has failed
 * staging   canary    somebody is online, and every online subscriber is staged or live; released if there are no canaries
 * canary    halted    a canary has failed
 * canary    released  there is a canary, and all canaries are live
 * halted    haltedIn  a retry
 * </pre>
 *
 * @param haltedIn the phase that a retry returns to; null unless halted
 * @param attempt the number of retries
 * @param canaries names in lower case
 */
record RolloutState(Phase phase, @Nullable Phase haltedIn, int attempt, List<String> canaries) {

    /**
     * A subscriber, as far as it affects the phase.
     *
     * @param name in lower case
     * @param state its last report for this rollout and attempt, whether or not it is online
     */
    record Participant(String name, boolean online, SubscriberState state) {
        boolean is(SubscriberState other) {
            return state == other;
        }

        boolean hasVersion() {
            return is(SubscriberState.STAGED) || is(SubscriberState.LIVE);
        }
    }

    static RolloutState start(Strategy strategy) {
        return new RolloutState(strategy.together() ? Phase.STAGING : afterStaging(strategy), null, 0, List.of());
    }

    /** Makes every transition that is due. Applying it again to the same participants changes nothing. */
    RolloutState advance(Strategy strategy, List<Participant> participants) {
        return switch (phase) {
            case STAGING -> advanceStaging(strategy, participants);
            case CANARY -> advanceCanary(strategy, participants);
            case RELEASED, HALTED -> this;
        };
    }

    /** Starts the next attempt, in which earlier failures no longer count, and canaries that are not online are replaced. */
    RolloutState retry(List<String> online) {
        List<String> present = canaries.stream().filter(online::contains).toList();
        return new RolloutState(Objects.requireNonNullElse(haltedIn, phase), null, attempt + 1, present);
    }

    boolean maySwitch(String name) {
        return phase == Phase.RELEASED || (phase == Phase.CANARY && canaries.contains(name));
    }

    private RolloutState advanceStaging(Strategy strategy, List<Participant> participants) {
        if (participants.stream().anyMatch(one -> one.is(SubscriberState.FAILED))) return halt();
        List<Participant> online =
                participants.stream().filter(Participant::online).toList();
        boolean isStaged = !online.isEmpty() && online.stream().allMatch(Participant::hasVersion);
        return isStaged ? to(afterStaging(strategy), canaries).advance(strategy, participants) : this;
    }

    private RolloutState advanceCanary(Strategy strategy, List<Participant> participants) {
        Set<String> chosen = Set.copyOf(canaries);
        if (participants.stream().anyMatch(one -> chosen.contains(one.name()) && one.is(SubscriberState.FAILED))) {
            return halt();
        }
        List<Participant> next = chooseCanaries(strategy, participants, chosen);
        boolean isProven = !next.isEmpty() && next.stream().allMatch(one -> one.is(SubscriberState.LIVE));
        return to(
                isProven ? Phase.RELEASED : Phase.CANARY,
                next.stream().map(Participant::name).sorted().toList());
    }

    /**
     * Keeps the canaries that are online or have the version, and fills the other places from online subscribers that have not
     * failed. The version may be why a canary went offline, so replacing that one could take down one machine after another.
     */
    private static List<Participant> chooseCanaries(
            Strategy strategy, List<Participant> participants, Set<String> chosen) {
        List<Participant> kept = participants.stream()
                .filter(one -> chosen.contains(one.name()) && (one.online() || one.hasVersion()))
                .toList();
        List<Participant> candidates = participants.stream()
                .filter(one -> !chosen.contains(one.name()) && one.online() && !one.is(SubscriberState.FAILED))
                .toList();
        int places = Math.max(chosen.size(), strategy.canariesAmong(kept.size() + candidates.size()));
        if (places == kept.size()) return kept;
        Stream<Participant> added = candidates.stream()
                .map(one -> Map.entry(hash(one.name()), one))
                .sorted(Map.Entry.comparingByKey())
                .limit((long) places - kept.size())
                .map(Map.Entry::getValue);
        return Stream.concat(kept.stream(), added).toList();
    }

    /** Ranks subscribers alike on every tracker and in every rollout, without favouring similar names. */
    private static UUID hash(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private static Phase afterStaging(Strategy strategy) {
        return strategy.canary() == null ? Phase.RELEASED : Phase.CANARY;
    }

    private RolloutState to(Phase next, List<String> nextCanaries) {
        return new RolloutState(next, null, attempt, nextCanaries);
    }

    private RolloutState halt() {
        return new RolloutState(/* phase= */ Phase.HALTED, /* haltedIn= */ phase, attempt, canaries);
    }
}
