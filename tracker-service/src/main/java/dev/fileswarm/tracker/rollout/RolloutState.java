package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.rollout.Participant.among;
import static dev.fileswarm.tracker.rollout.Participant.names;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a rollout. It is given the time, and does no I/O. A rollout goes through those of these phases that its
 * strategy asks for, and is then released:
 *
 * <pre>
 * phase     ends when                                                  halts at a failure of
 * staging   a subscriber is online, and all online ones have staged    any subscriber
 * canary    there is a canary, all are live, and any soak is over      a canary; with batches, any subscriber
 * paused    it is promoted                                             the same
 * rolling   none is switching, and the online subscribers are live     any subscriber, except in a rollback
 * </pre>
 *
 * <p>Too many {@link Losses} halt it too, and so does any subscriber that is unhealthy on the version. Neither halts a rollback.
 * A canary that is offline holds it up, even if it was live. So does a server that a retry restarts.
 *
 * <p>Only a {@link Participant.Role#JUDGE} becomes a canary. Without one, the canary phase ends by a promotion, or once the tag's
 * first version is live.
 *
 * @param haltedIn the phase that a retry returns to; null unless halted
 * @param attempt the number of retries
 * @param canaries names in lower case
 * @param batch null if the strategy has no batches
 * @param soak null outside the canary phase of a strategy with a soak
 */
record RolloutState(
        Phase phase,
        @Nullable Phase haltedIn,
        int attempt,
        List<String> canaries,
        @Nullable Batch batch,
        Losses losses,
        @Nullable Soak soak) {

    /** The first state of a move. {@code superseded} is the batch of the tag's former rollout, if that had one. */
    static RolloutState start(Strategy strategy, @Nullable Batch superseded) {
        Batch batch = strategy.batch() == null
                ? null
                : Objects.requireNonNullElse(superseded, Batch.EMPTY).superseded();
        return new RolloutState(
                strategy.together() ? Phase.STAGING : afterStaging(strategy),
                null,
                0,
                List.of(),
                batch,
                Losses.NONE,
                null);
    }

    /** Makes every transition that is due. Applying it again to the same participants changes nothing. */
    RolloutState advance(Strategy strategy, List<Participant> all, Uptime uptime) {
        RolloutState next = withLosses(losses.count(batch == null ? List.of() : batch.switching(), all))
                .expose(all)
                .withBatch(places -> places.settle(strategy, all, hasPassed(strategy)))
                .step(strategy, all, uptime)
                .expose(all);
        return next.phase == phase ? next : next.advance(strategy, all, uptime);
    }

    /** Starts the next attempt, in which earlier failures no longer count, a soak starts again, and offline subscribers lose their places. */
    RolloutState retry(Set<String> online) {
        List<String> present = canaries.stream().filter(online::contains).toList();
        RolloutState next = new RolloutState(
                        Objects.requireNonNullElse(haltedIn, phase),
                        null,
                        attempt + 1,
                        present,
                        batch,
                        losses.retried(online),
                        null)
                .withBatch(places -> places.retried(online));
        return phase == Phase.HALTED ? next.withBatch(places -> places.deferring(List.of())) : next;
    }

    /** Ends a pause, a soak whose canaries are live, or the wait for an eligible canary. Changes nothing otherwise. */
    RolloutState promote(Strategy strategy, List<Participant> all) {
        boolean endsSoak = soak != null && haveCanariesPassed(strategy, all);
        return phase == Phase.PAUSED || endsSoak || hasNoEligibleCanary(strategy, all)
                ? to(afterPause(strategy))
                : this;
    }

    /** Whether the rollout stands still because no hook would judge the version on the subscribers that could be its canaries. */
    boolean hasNoEligibleCanary(Strategy strategy, List<Participant> all) {
        return phase == Phase.CANARY
                && canaries.isEmpty()
                && !isTakenAtOnce(strategy, all)
                && all.stream().anyMatch(isInCanaryPool(strategy).and(one -> one.isOnline() && !one.isJudge()));
    }

    /** Whether this is the tag's first version, and all subscribers take it without a turn, since nothing can attach before that. */
    private static boolean isTakenAtOnce(Strategy strategy, List<Participant> all) {
        return strategy.previous() == null && all.stream().noneMatch(one -> one.isJudge() || one.runsThirdVersion());
    }

    boolean maySwitch(String name) {
        return switch (phase) {
            case STAGING, HALTED -> false;
            case CANARY, PAUSED, ROLLING -> admitted().contains(name);
            case RELEASED -> !deferred().contains(name) || admitted().contains(name);
        };
    }

    /** The phase in a subscriber's assignment. An agent that hears of a halt switches to {@code previous} at once. */
    Phase phaseFor(String name) {
        return haltedIn != null && deferred().contains(name) ? haltedIn : phase;
    }

    /** The subscribers that have been allowed to switch ahead of the others. */
    List<String> admitted() {
        if (batch != null) return batch.switching();
        return phase == Phase.RELEASED ? List.of() : canaries;
    }

    /** The subscribers that have to hear of a change within one phase and attempt. Only a dismissed canary is told that it has left a batch. */
    List<String> reassignedSince(RolloutState former) {
        Set<String> before = new HashSet<>(former.admitted());
        Set<String> now = new HashSet<>(admitted());
        Set<String> dismissed = new HashSet<>(former.canaries);
        canaries.forEach(dismissed::remove);
        return Stream.concat(now.stream(), dismissed.stream())
                .filter(name -> before.contains(name) != now.contains(name))
                .toList();
    }

    /** Whether reports and presence can change who may switch. */
    boolean isOpen() {
        return phase.isGated() || (phase == Phase.RELEASED && !deferred().isEmpty());
    }

    boolean isSoaking() {
        return soak != null && soak.isRunning();
    }

    /** Whether there are canaries, and nothing but a soak keeps the rollout at them. */
    boolean haveCanariesPassed(Strategy strategy, List<Participant> all) {
        return !canaries.isEmpty()
                && !missesCanary(strategy, all)
                && all.stream().filter(among(canaries)).allMatch(hasPassed(strategy));
    }

    /** The subscribers that the others need not wait for. An unhealthy one holds up neither a rollback nor a released version. */
    private Predicate<Participant> hasPassed(Strategy strategy) {
        if (!strategy.rollback() && phase != Phase.RELEASED) return Participant::isLive;
        return one -> one.is(State.LIVE) ? !one.isStarting() : one.is(State.STAGED) && one.isUnhealthyOnVersion();
    }

    /** Why an online subscriber in this state cannot go on; null if the rollout is not the reason. */
    @Nullable
    String obstacleOf(String name, State state) {
        if (state == State.WAITING && batch != null && batch.finishing().contains(name))
            return "its hook from the previous rollout has not ended";
        if (state != State.STAGED || maySwitch(name)) return null;
        return switch (phase) {
            case STAGING -> "waits for the other downloads";
            case CANARY -> {
                if (canaries.contains(name)) yield "waits for a place in the batch";
                yield isSoaking() ? "waits for the end of the soak" : "waits for the canaries";
            }
            case PAUSED -> "waits for a promotion";
            case ROLLING, RELEASED -> "waits for a place in the batch";
            case HALTED -> "the rollout is halted";
        };
    }

    /** Notes the canaries that may have switched. One stays exposed when its agent restarts and reports an earlier state. */
    private RolloutState expose(List<Participant> all) {
        if (phase == Phase.RELEASED) return withLosses(losses.exposing(List.of()));
        Predicate<Participant> mayHaveSwitched =
                batch == null ? Participant::hasVersion : among(admitted()).or(one -> one.is(State.LIVE));
        return withLosses(losses.exposing(names(
                all,
                among(canaries).and(mayHaveSwitched.or(among(losses.exposed()))).and(one -> !one.is(State.FAILED)))));
    }

    private boolean missesCanary(Strategy strategy, List<Participant> all) {
        return !strategy.rollback() && !all.stream().filter(among(canaries)).allMatch(Participant::isExpected);
    }

    /** A restarted server has no place in the batch, and may show again that the version is bad. */
    private boolean awaitsRestart(Strategy strategy, List<Participant> all) {
        return !strategy.rollback()
                && all.stream().filter(among(admitted()).negate()).anyMatch(Participant::isRestarting);
    }

    private RolloutState step(Strategy strategy, List<Participant> all, Uptime uptime) {
        boolean doesHarm = losses.areTooMany() || all.stream().anyMatch(Participant::isUnhealthyOnVersion);
        if (doesHarm && phase.isGated() && !strategy.rollback()) return halt(all);
        if (hasStoppingFailure(strategy, all)) return phase.isGated() ? halt(all) : this;
        return switch (phase) {
            case STAGING -> isStaged(all) ? to(afterStaging(strategy)) : this;
            case CANARY -> stepCanaries(strategy, all, uptime);
            case PAUSED -> admit(strategy, all, among(canaries));
            case ROLLING -> {
                if (missesCanary(strategy, all) || awaitsRestart(strategy, all)) yield this;
                yield isRolledOut(strategy, all) ? release(all) : admit(strategy, all, _ -> true);
            }
            case RELEASED -> admit(strategy, all, among(deferred()));
            case HALTED -> this;
        };
    }

    private boolean hasStoppingFailure(Strategy strategy, List<Participant> all) {
        boolean stopsAtAny = strategy.stopsAtAnyFailure();
        Predicate<Participant> counts = switch (phase) {
            case STAGING -> _ -> true;
            case CANARY, PAUSED -> among(canaries).or(_ -> stopsAtAny).or(Participant::inCanaryGroup);
            case ROLLING -> _ -> stopsAtAny;
            case RELEASED -> among(deferred()).and(_ -> stopsAtAny);
            case HALTED -> _ -> false;
        };
        return all.stream().filter(one -> one.is(State.FAILED)).anyMatch(counts);
    }

    private static boolean isStaged(List<Participant> all) {
        List<Participant> expected =
                all.stream().filter(Participant::isExpected).toList();
        return !expected.isEmpty() && expected.stream().allMatch(Participant::hasVersion);
    }

    private RolloutState stepCanaries(Strategy strategy, List<Participant> all, Uptime uptime) {
        List<String> chosen = chooseCanaries(strategy, all);
        boolean hasNewCanary = !new HashSet<>(canaries).containsAll(chosen);
        RolloutState next = new RolloutState(phase, null, attempt, chosen, batch, losses, hasNewCanary ? null : soak)
                .countSoak(strategy, all, uptime)
                .withBatch(places -> places.freeing(names(all, isDismissed())));
        boolean isOver = chosen.isEmpty()
                ? isTakenAtOnce(strategy, all) && isSettled(all)
                : next.haveCanariesPassed(strategy, all) && (next.soak == null || next.soak.isOver());
        if (!isOver) return next.admit(strategy, all, among(chosen));
        return next.to(strategy.pause() ? Phase.PAUSED : afterPause(strategy));
    }

    /** The soak runs while every canary is online, live and in use. */
    private RolloutState countSoak(Strategy strategy, List<Participant> all, Uptime uptime) {
        Long seconds = strategy.soakSeconds();
        if (seconds == null) return this;
        Soak former = soak == null ? Soak.of(seconds) : soak;
        List<Participant> chosen = all.stream().filter(among(canaries)).toList();
        boolean areServing = chosen.stream().allMatch(one -> one.isOnline() && one.isLive() && !one.lacksConsumer());
        Soak next = chosen.stream()
                .map(Participant::seenAt)
                .min(Comparator.naturalOrder())
                .filter(_ -> areServing)
                .map(seenAt -> former.running(seenAt, uptime))
                .orElseGet(former::stopped);
        return new RolloutState(phase, haltedIn, attempt, canaries, batch, losses, next);
    }

    private static boolean isSettled(List<Participant> all) {
        return all.stream().anyMatch(Participant::isLive)
                && all.stream().filter(Participant::isExpected).allMatch(Participant::hasOutcome);
    }

    /** Once its turn has come, only the canary knows whether its hook left before the switch, or was killed by the version. */
    private Predicate<Participant> isDismissed() {
        Predicate<Participant> hadTurn = among(admitted()).or(among(losses.exposed()));
        return among(canaries).and(one -> switch (one.role()) {
            case JUDGE -> false;
            case HOOKLESS -> !hadTurn.test(one);
            case ABSTAINER -> true;
        });
    }

    private static Predicate<Participant> isInCanaryPool(Strategy strategy) {
        return one ->
                one.isExpected() && !one.is(State.FAILED) && (strategy.canaryGroup() == null || one.inCanaryGroup());
    }

    /**
     * Keeps the canaries that are online or may have switched, and adds online judges that have not failed. The version may be
     * why a canary went offline, so replacing that one could take down one machine after another. An unhealthy judge says little
     * about a version, so it is added only if no healthy judge is available.
     */
    private List<String> chooseCanaries(Strategy strategy, List<Participant> all) {
        Predicate<Participant> isSuitable = isInCanaryPool(strategy);
        List<String> kept =
                names(all, among(canaries).and(isDismissed().negate()).and(isSuitable.or(among(losses.exposed()))));
        Predicate<Participant> isCandidate =
                isSuitable.and(Participant::isJudge).and(among(canaries).negate());
        boolean areAllUnhealthy =
                all.stream().filter(isCandidate.or(among(kept))).allMatch(Participant::isUnhealthy);
        List<String> candidates = names(all, isCandidate.and(one -> areAllUnhealthy || !one.isUnhealthy()));
        int available = kept.size() + names(all, isCandidate).size();
        int wanted = strategy.canaryGroup() != null
                ? available
                : Math.max(canaries.size(), strategy.canariesAmong(available));
        return Stream.concat(kept.stream(), Participant.pick(wanted - kept.size(), candidates).stream())
                .sorted()
                .toList();
    }

    /** A blocked minority does not hold up the release, or one unmounted disk would keep every version from becoming good. */
    private boolean isRolledOut(Strategy strategy, List<Participant> all) {
        List<Participant> remaining = all.stream()
                .filter(one -> one.isExpected() && !one.is(State.FAILED))
                .filter(hasPassed(strategy).negate())
                .toList();
        long live = all.stream().filter(one -> one.is(State.LIVE)).count();
        return admitted().isEmpty()
                && remaining.stream().allMatch(Participant::blocked)
                && remaining.size() < Math.max(1, live);
    }

    private RolloutState admit(Strategy strategy, List<Participant> all, Predicate<Participant> isEligible) {
        return withBatch(places -> places.admit(strategy, all, isEligible));
    }

    private RolloutState release(List<Participant> all) {
        return to(Phase.RELEASED).withBatch(places -> places.deferring(names(all, one -> !one.is(State.LIVE))));
    }

    /** After a failure in a pause, the canaries have to become live again. */
    private RolloutState halt(List<Participant> all) {
        return new RolloutState(
                        Phase.HALTED,
                        phase == Phase.PAUSED ? Phase.CANARY : phase,
                        attempt,
                        canaries,
                        batch,
                        losses,
                        null)
                .withBatch(places -> places.deferring(names(all, Participant::runsThirdVersion)));
    }

    private static Phase afterStaging(Strategy strategy) {
        return strategy.canary() == null ? afterPause(strategy) : Phase.CANARY;
    }

    private static Phase afterPause(Strategy strategy) {
        return strategy.batch() == null ? Phase.RELEASED : Phase.ROLLING;
    }

    private List<String> deferred() {
        return batch == null ? List.of() : batch.deferred();
    }

    private RolloutState to(Phase next) {
        return new RolloutState(next, null, attempt, canaries, batch, losses, null);
    }

    private RolloutState withBatch(UnaryOperator<Batch> change) {
        return batch == null
                ? this
                : new RolloutState(phase, haltedIn, attempt, canaries, change.apply(batch), losses, soak);
    }

    private RolloutState withLosses(Losses next) {
        return new RolloutState(phase, haltedIn, attempt, canaries, batch, next, soak);
    }
}
