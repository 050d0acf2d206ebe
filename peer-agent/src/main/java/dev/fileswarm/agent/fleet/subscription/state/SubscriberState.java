package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Failure;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.SubscriberProgress;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a subscriber knows, and what follows from that. Only the {@link SubscriberMachine} derives one state from another.
 *
 * @param goal null while the tag is unknown
 */
public record SubscriberState(
        Setup setup,
        Step step,
        @Nullable Goal goal,
        FolderView folder,
        ConsumerView consumers,
        Try thisTry,
        Memory memory) {

    /** The state at an agent's start. A retry clears the failure that the folder has recorded. */
    public static SubscriberState initial(Setup setup, boolean isRetry) {
        return new SubscriberState(
                setup,
                new Step.Idle(),
                null,
                FolderView.UNREAD,
                ConsumerView.NONE,
                Try.NEW,
                new Memory(/* isDue= */ true, isRetry, null));
    }

    public Status status() {
        return thisTry.status();
    }

    /** Whether the machine gives up its turn as a canary. */
    public boolean hasWithdrawn() {
        return thisTry.turn() == Try.Turn.WITHDRAWN;
    }

    /** The last good version, if the machine is ready with it until its turn. */
    public @Nullable Long readyVersion() {
        if (goal == null || step instanceof Step.InHook) return null;
        return !goal.maySwitch() || status().cause().state() == SubscriberProgress.State.FAILED
                ? thisTry.ready()
                : null;
    }

    /** Whether a switch would run a hook, attached or the subscription's own. */
    public boolean hasHook() {
        return setup.hasOwnHook() || consumers.hasHook();
    }

    /** Whether a change needs a report at once. A new move and the start of its download can wait, since a small update is live by then. */
    public boolean isNewsSince(SubscriberState former) {
        if (!Objects.equals(goal, former.goal))
            return goal == null || former.goal == null || goal.counter() <= former.goal.counter();
        Cause before = former.status().cause();
        boolean isStart = before == Cause.NOT_BEGUN && status().cause() == Cause.DOWNLOADING;
        return (status().cause().state() != before.state() && !isStart)
                || hasWithdrawn() != former.hasWithdrawn()
                || !Objects.equals(readyVersion(), former.readyVersion())
                || !consumers.attachments().equals(former.consumers.attachments());
    }

    FolderRecord record() {
        return folder.record();
    }

    boolean lacksVersion() {
        return record().live() == null;
    }

    /** Whether {@code current} is this version, and its hook has succeeded. Its files may have changed since. */
    boolean isLive(ArtifactVersion version) {
        return folder.linksTo(version) && Objects.equals(record().live(), version.number());
    }

    /** A machine without a version does not wait in a rollback. Nor can a hook attach, and make it a canary, before a tag's first version. */
    boolean skipsTurn(Goal next) {
        boolean startsTag = setup.subscription().reliesOnAttachedHooks() && !next.hasLastGoodVersion();
        return lacksVersion() && !next.isHalted() && (next.isRollback() || startsTag);
    }

    boolean maySwitchTo(Target target) {
        if (goal == null || !goal.equals(target.goal())) return false;
        return target.purpose() != Target.Purpose.GOAL || ((goal.maySwitch() || skipsTurn(goal)) && !hasWithdrawn());
    }

    /** The failure that keeps a try from being repeated. */
    Optional<Failure> failureOf(long counter, int attempt) {
        return Stream.concat(Stream.ofNullable(memory.failure()), Stream.ofNullable(record().failure()))
                .filter(failure -> failure.holdsFor(counter, attempt, setup))
                .findFirst();
    }

    Optional<Failure> failureOfGoal() {
        return goal == null ? Optional.empty() : failureOf(goal.counter(), goal.attempt());
    }

    /** Why a machine without a version has not started with the last good one. */
    String startProblem(Goal next) {
        ArtifactVersion lastGood = next.fallback();
        if (lastGood == null) return "there is no good version to start with";
        return Wording.cannotStartWith(
                lastGood,
                failureOf(-next.counter(), next.attempt())
                        .map(Failure::reason)
                        .orElse(Objects.requireNonNullElse(thisTry.startProblem(), "it is not staged yet")));
    }

    SubscriberState with(Step next) {
        return new SubscriberState(setup, next, goal, folder, consumers, thisTry, memory);
    }

    SubscriberState withGoal(@Nullable Goal next) {
        return new SubscriberState(setup, step, next, folder, consumers, thisTry, memory);
    }

    SubscriberState with(FolderView next) {
        return new SubscriberState(setup, step, goal, next, consumers, thisTry, memory);
    }

    SubscriberState with(ConsumerView next) {
        return new SubscriberState(setup, step, goal, folder, next, thisTry, memory);
    }

    SubscriberState with(Try next) {
        return new SubscriberState(setup, step, goal, folder, consumers, next, memory);
    }

    SubscriberState with(Memory next) {
        return new SubscriberState(setup, step, goal, folder, consumers, thisTry, next);
    }
}
