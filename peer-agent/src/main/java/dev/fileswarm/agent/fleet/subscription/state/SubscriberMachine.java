package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Failure;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Switch;
import dev.fileswarm.agent.fleet.subscription.state.Target.Purpose;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a subscriber: a function from a state, the folder and an event to the next state and its actions. A
 * subscriber works in passes, and each pass takes those of these steps that the folder and the goal call for:
 *
 * <pre>
 * step        does                                             then
 * Idle        waits for a change, or for the periodic check    Opening
 * Opening     locks and reads the folder                       a step of an interrupted switch; otherwise the plan
 * Recovering  waits briefly for the goal                       Switching, unless the hook must not run again
 * Staging     downloads or verifies a version                  Preparing in the machine's turn; otherwise Tidying
 * Preparing   waits for consumers, and for a canary's report   Switching; Confirming for a superseded version
 * Confirming  asks the tracker whether that was released       Switching if so; otherwise Tidying
 * Switching   records the switch, moves the link, runs hooks   Settling; Reverting or Parking if a hook fails
 * Reverting   does the same for the former version             Settling; Parking if a hook fails again
 * Parking     moves the link to the last good version          Settling
 * Settling    records the outcome, and tells the consumers     the plan
 * Checking    compares the live version with its index         Tidying
 * Tidying     deletes old versions                             Idle
 * </pre>
 *
 * <p>The {@linkplain #plan plan} leads to Staging, Checking or Tidying, and for an unhealthy canary to Reverting.
 * A step that is cancelled leads to Idle, and a result that
 * does not belong to the step throws. A switch is recorded before it is made, so the agent may crash between any two actions.
 */
public final class SubscriberMachine {

    /** Neither a released lock nor a mounted disk is announced. */
    public static final Duration FOLDER_POLL_INTERVAL = Duration.ofSeconds(1);

    /** How long an interrupted hook waits for the tracker before it runs again. */
    private static final Duration GOAL_TIMEOUT = Duration.ofSeconds(10);

    /** A state, and the actions of its step in the order in which the shell performs them. */
    public record Transition(SubscriberState state, List<Action> actions) {}

    // An instance builds one transition.
    private final Setup setup;
    private final Wording wording;
    private final List<Action> actions = new ArrayList<>();
    private SubscriberState state;

    private SubscriberMachine(SubscriberState state) {
        this.state = state;
        this.setup = state.setup();
        this.wording = new Wording(setup);
    }

    /** Takes note of an input. The running step goes on, unless it is {@linkplain #isObsolete obsolete} now. */
    public static SubscriberState observe(SubscriberState state, Event.Input input) {
        SubscriberMachine machine = new SubscriberMachine(state);
        switch (input) {
            case Event.Assigned assigned -> machine.assign(assigned.goal());
            case Event.Recheck _ -> machine.recheck();
            case Event.ConsumersChanged changed -> machine.noteConsumers(changed.consumers());
            case Event.HealthChanged changed -> machine.noteHealth(changed.health());
            case Event.Progressed progressed -> machine.noteProgress(progressed.status());
        }
        machine.updateVitals();
        machine.withdrawIfHookless();
        return machine.state;
    }

    /** Ends the running step, and begins the next. */
    public static Transition advance(SubscriberState state, FolderView folder, Event.Result result) {
        SubscriberMachine machine = new SubscriberMachine(state.with(folder));
        machine.updateVitals();
        switch (result) {
            case Event.Cancelled _ -> machine.rest();
            case Event.Failed failed -> machine.afterError(failed.problem());
            default -> machine.afterStep(result);
        }
        machine.withdrawIfHookless();
        return new Transition(machine.state, List.copyOf(machine.actions));
    }

    /** Whether the running step should end early. */
    public static boolean isObsolete(SubscriberState state) {
        Goal goal = state.goal();
        return switch (state.step()) {
            case Step.Idle _, Step.Tidying _ -> state.memory().isDue();
            case Step.Recovering _ -> goal != null;
            case Step.Staging(Target target) -> !state.wants(target);
            case Step.Preparing(Target target) -> !state.maySwitchTo(target);
            case Step.Switching(Switch change) -> goal != null && goal.undoes(change);
            case Step.Checking(ArtifactVersion live) -> state.memory().isDue() && (goal == null || !goal.needs(live));
            case Step.Opening _, Step.Confirming _, Step.Reverting _, Step.Parking _, Step.Settling _ -> false;
        };
    }

    private void afterStep(Event.Result result) {
        switch (state.step()) {
            case Step.Idle _ when result instanceof Event.Done -> open();
            case Step.Opening _ when result instanceof Event.Opened opened -> afterOpening(opened);
            case Step.Recovering step when result instanceof Event.Done -> repeatHook(step.change());
            case Step.Staging step
            when result instanceof Event.Examined files -> afterStaging(step.target(), files.defect());
            case Step.Preparing step when result instanceof Event.Done -> afterPreparing(step.target());
            case Step.Confirming step
            when result instanceof Event.HistoryRead read -> afterConfirming(step.target(), read.history());
            case Step.Switching step when result instanceof Event.HooksEnded hooks -> afterSwitch(step.change(), hooks);
            case Step.Reverting step
            when result instanceof Event.HooksEnded hooks -> afterRevert(step.change(), step.failure(), hooks);
            case Step.Parking step when result instanceof Event.Done -> afterParking(step.change(), step.failure());
            case Step.Settling _ when result instanceof Event.Done -> plan();
            case Step.Checking step
            when result instanceof Event.Examined files -> afterCheck(step.version(), files.defect());
            case Step.Tidying _ when result instanceof Event.Done -> rest();
            default -> throw new IllegalStateException(state.step() + " cannot end with " + result);
        }
    }

    // Inputs

    private void assign(@Nullable Goal next) {
        Goal former = state.goal();
        if (Objects.equals(next, former)) return;
        state = state.withGoal(next).with(state.memory().due(true));
        if (next == null || former == null || !next.isSameTry(former)) {
            state = state.with(Try.NEW);
            showHook();
        } else if (!next.isCanary()) {
            state = state.with(state.thisTry().with(Try.Turn.OPEN));
        }
        if (former != null && (next == null || !next.isSameTry(former))) {
            boolean isRetry = next != null && next.counter() == former.counter();
            state = state.with(state.vitals()
                    .withTrouble(null)
                    .asCanary(isRetry && state.vitals().wasCanary()));
        }
        if (next == null) return;
        if (state.step() instanceof Step.Staging(Target target)) state = retargeted(target, next, Step.Staging::new);
        if (state.step() instanceof Step.Preparing(Target target) && !next.isSameTry(target.goal()))
            state = retargeted(target, next, Step.Preparing::new);
    }

    /** A machine gives up at most one download in a row, and none while it has no version. */
    private SubscriberState retargeted(Target target, Goal next, Function<Target, Step> step) {
        if (target.purpose() == Purpose.GOAL && next.isSameTry(target.goal()))
            return state.with(step.apply(new Target(target.version(), Purpose.GOAL, next)));
        if (next.counter() == target.goal().counter() || next.version().number() == target.number()) return state;
        boolean finishes = state.lacksVersion() || state.memory().wasSuperseded();
        return state.with(step.apply(finishes ? target.superseded() : target))
                .with(state.memory().superseded(true));
    }

    private void recheck() {
        state = state.with(state.memory().due(true));
        if (state.status().cause() == Cause.LIVE) show(Status.of(Cause.NOT_BEGUN));
    }

    private void noteConsumers(ConsumerView next) {
        if (!Objects.equals(next.obstacle(), state.consumers().obstacle())) recheck();
        state = state.with(next);
    }

    private void noteHealth(@Nullable Health health) {
        Vitals next = state.vitals().withOwn(health);
        if (!next.obstacle().equals(state.vitals().obstacle())) recheck();
        state = state.with(next);
    }

    private void updateVitals() {
        boolean hadTrouble = state.troubleAsCanary().isPresent();
        state = state.with(state.updatedVitals());
        if (!hadTrouble && state.troubleAsCanary().isPresent())
            state = state.with(state.memory().due(true));
    }

    /** Only the first attempt at a restoration counts as a download, so that a missing source stays visible. */
    private void noteProgress(Status next) {
        boolean isForGoal = state.step() instanceof Step.Staging || state.step() instanceof Step.Checking;
        boolean isRepeated = next.cause() == Cause.RESTORING
                && (state.status().cause() == Cause.MISSING_FILES
                        || state.status().cause() == Cause.EDITED_FILES);
        if (!isForGoal || isRepeated || isObsolete(state)) return;
        if (state.step() instanceof Step.Staging(Target target)
                && target.purpose() == Purpose.SUPERSEDED
                && next.cause() == Cause.DOWNLOADING) show(Status.of(Cause.DOWNLOADING, Wording.finishing(target)));
        else show(next);
    }

    /** With any other status, as after a restart, the canary may have switched already, and the version may have killed its hook. */
    private void withdrawIfHookless() {
        Goal goal = state.goal();
        if (goal == null || !goal.isCanary() || !setup.subscription().attachable() || state.hasHook()) return;
        Cause cause = state.status().cause();
        if (state.thisTry().turn() == Try.Turn.OPEN && (cause == Cause.DOWNLOADING || cause == Cause.AWAITING_TURN))
            state = state.with(state.thisTry().with(Try.Turn.WITHDRAWN));
    }

    // The start of a pass

    private void open() {
        state = state.with(state.memory().due(false));
        enter(new Step.Opening(), new Action.Open(state.goal()));
    }

    private void afterOpening(Event.Opened opened) {
        if (!state.memory().hasAdopted()) save(state.record().adoptedBy(setup, opened.isInherited()));
        state = state.with(state.memory().adopted());
        if (opened.isFallbackIntact() && !state.memory().isDue())
            markReady(state.record().live());
        Switch pending = state.record().pending();
        // A switch that has failed for lack of room is still pending in the folder.
        if (pending == null
                || state.failureOfGoal()
                        .filter(held -> held.equals(state.memory().failure()))
                        .isPresent()) plan();
        else resume(pending);
    }

    /** A switch that never reached {@code current} may be outdated, and is dropped. */
    private void resume(Switch change) {
        if (change.isRevert()) resumeRevert(change);
        else if (!Objects.equals(state.folder().linked(), change.to()))
            settle(state.record().withoutSwitch());
        else if (!setup.hasOwnHook()) repeatHook(change);
        // A container that the version kills is restarted, and would otherwise be killed for ever.
        else if (change.wasResumed() != null)
            failSwitch(
                    change, Failure.of(change, setup, Wording.INTERRUPTED_TWICE).asFatal());
        else enter(new Step.Recovering(change), new Action.Sleep(GOAL_TIMEOUT));
    }

    /** The former version may be what has ended the agent, as in a rollback. */
    private void resumeRevert(Switch change) {
        revert(
                state.lastGoodBesides(change).map(change::revertedTo).orElse(change),
                Objects.requireNonNull(state.record().failure()));
    }

    private void repeatHook(Switch change) {
        Goal goal = state.goal();
        if (setup.hasOwnHook() && goal != null && (goal.undoes(change) || goal.halts(change))) {
            failSwitch(
                    change,
                    Failure.of(change, setup, Wording.notRepeatedAfter(goal)).asFatal());
            return;
        }
        tell(wording.resumed(change.version()));
        switchTo(state.record(), change.resumed());
    }

    /** Chooses what to do with a folder that has no pending switch. */
    private void plan() {
        if (state.memory().isRetry()) {
            state = state.with(state.memory().retried());
            save(state.record().retried());
        }
        serveLinkedVersion();
        Goal goal = state.goal();
        Optional<Failure> failure = state.failureOfGoal();
        Optional<Health> trouble = state.troubleAsCanary();
        if (goal == null || state.memory().isDue()) startOver();
        else if (!state.isLive(goal.version()) && state.record().knownAgents().isAheadOf(setup, goal))
            restAfter(Status.of(Cause.OTHER_AGENT, wording.otherAgentIsAhead()));
        else if (failure.isPresent()) holdFailure(goal, failure.get());
        else if (trouble.isPresent()) leaveAsCanary(goal, trouble.get());
        else firstVersionFor(goal).ifPresentOrElse(this::stage, () -> pursue(goal));
    }

    private void serveLinkedVersion() {
        Long linked = state.folder().linked();
        if (linked != null && setup.subscription().monitorsHealth()) actions.add(new Action.Serve(linked));
    }

    /** The failure halts the rollout. A last good version that is not on disk can be downloaded after that. */
    private void leaveAsCanary(Goal goal, Health trouble) {
        long lastGood = goal.previous().orElseThrow();
        Switch back = new Switch(
                trouble.version(), lastGood, goal.counter(), goal.attempt(), /* isRevert= */ true, null, lastGood);
        Failure failure = Failure.of(back, setup, Wording.unhealthyCanary(trouble));
        Status failed = new Status(Cause.UPDATE_FAILED, failure.explanation());
        if (state.folder().kept().contains(lastGood)) {
            tell(wording.updateFailed(trouble.version(), failure.explanation()));
            revert(back, failure);
            show(failed);
        } else if (goal.isHalted() && goal.fallback() != null) {
            stage(new Target(goal.fallback(), Purpose.FALLBACK, goal));
        } else {
            conclude(failed);
        }
    }

    /** Its hook runs once in a try. Its download is repeated only while the rollout stands still, where that delays nothing. */
    private Optional<Target> firstVersionFor(Goal goal) {
        return Optional.ofNullable(goal.fallback())
                .filter(_ -> state.lacksVersion() && !state.skipsTurn(goal))
                .filter(_ -> state.thisTry().startProblem() == null || goal.isHeld())
                .map(lastGood -> new Target(lastGood, Purpose.FIRST, goal))
                .filter(first -> state.failureOf(first).isEmpty());
    }

    private void pursue(Goal goal) {
        ArtifactVersion lastGood = goal.fallback();
        if (state.isLive(goal.version()))
            enter(
                    new Step.Checking(goal.version()),
                    new Action.Check(goal.version(), state.status().cause() == Cause.LIVE));
        else if (!goal.isHalted()) stage(new Target(goal.version(), Purpose.GOAL, goal));
        else if (state.lacksVersion())
            conclude(Status.of(Cause.HALTED, "the rollout is halted, and " + state.startProblem(goal)));
        else if (lastGood != null && !state.isLive(lastGood)) stage(new Target(lastGood, Purpose.FALLBACK, goal));
        else conclude(Status.of(Cause.HALTED, "the rollout is halted"));
    }

    // Staging

    private void stage(Target target) {
        enter(new Step.Staging(target), new Action.Stage(target, target.goal().versionNumbers()));
    }

    private void afterStaging(Target target, @Nullable Status defect) {
        state = state.with(state.memory().superseded(target.purpose() == Purpose.SUPERSEDED));
        if (defect != null && target.purpose() == Purpose.FIRST) skipFirstVersion(target, defect);
        else if (defect != null) conclude(defect);
        else if (state.troubleAsCanary().isPresent()) plan();
        else if (state.maySwitchTo(target)) prepare(target);
        else conclude(Status.of(Cause.AWAITING_TURN));
    }

    private void skipFirstVersion(Target first, Status problem) {
        if (!first.goal().equals(state.goal())) {
            rest();
            return;
        }
        String reason = problem.reason().text();
        if (state.thisTry().startProblem() == null)
            tell(wording.problem(Advice.of(Wording.cannotStartWith(first.version(), reason))));
        state = state.with(state.thisTry().withStartProblem(reason));
        pursue(first.goal());
    }

    /** If the version kills a canary, the tracker must already know that it may have switched. */
    private void prepare(Target target) {
        if (target.isCanaryTurn()) show(Status.of(Cause.AWAITING_TURN));
        enter(new Step.Preparing(target), new Action.Prepare(target.number(), target.isCanaryTurn()));
    }

    private void afterPreparing(Target target) {
        if (!state.maySwitchTo(target)) rest();
        else if (target.purpose() == Purpose.SUPERSEDED) enter(new Step.Confirming(target), new Action.ReadHistory());
        else beginSwitch(target);
    }

    private void afterConfirming(Target target, TagHistory history) {
        if (state.maySwitchTo(target) && target.isStillReleasedIn(history)) beginSwitch(target);
        else startOver();
    }

    // Switching

    private void beginSwitch(Target target) {
        if (target.isCanaryTurn()) state = state.with(state.thisTry().with(Try.Turn.TAKEN));
        FolderRecord record = state.record()
                .withAgents(known -> target.isCanaryTurn() ? known.asCanaryOf(setup, target.counter()) : known);
        Long from = state.versionBefore(target);
        switchTo(
                record,
                new Switch(
                        from,
                        target.number(),
                        target.counter(),
                        target.goal().attempt(),
                        /* isRevert= */ false,
                        null,
                        target.lastGood(from).orElse(null)));
    }

    private void switchTo(FolderRecord record, Switch change) {
        save(record.failed(null).switching(change, setup));
        actions.add(new Action.Link(change.to()));
        if (state.hasHook()) tell(wording.runningHook(change.version()));
        enter(new Step.Switching(change), new Action.RunHooks(change));
        showHook();
    }

    private void afterSwitch(Switch change, Event.HooksEnded hooks) {
        String problem = hooks.problem();
        if (problem != null) {
            failSwitch(change, Failure.of(change, setup, problem));
            return;
        }
        boolean isJudged = setup.subscription().attachable() && hooks.isJudged();
        settle(state.record()
                .settledAt(change.to(), setup, /* isConfirmed= */ true)
                .withJudged(isJudged ? change.to() : null));
        if (state.vitals().obstacle().isEmpty()) tell(wording.live(change.version()));
        Goal goal = state.goal();
        if (goal != null && goal.fallsBackTo(change.version())) markReady(change.to());
    }

    private void failSwitch(Switch change, Failure failure) {
        tell(wording.updateFailed(change.version(), failure.explanation()));
        boolean hasMovedLink =
                !change.keepsLink() && !Objects.equals(state.record().live(), change.to());
        Optional<Long> lastGood = state.lastGoodBesides(change).filter(_ -> !change.keepsLink());
        // The version that a rollback leaves may be what has ended the agent, and would harm the servers that have left
        // it.
        boolean staysAtTarget = change.returnsToLastGood() && (failure.fatal() != null || state.hasSeveralHooks());
        if (hasMovedLink && staysAtTarget) park(change.revertedTo(change.to()), failure);
        else if (hasMovedLink) revert(change.revertedTo(change.from()), failure);
        else if (lastGood.isPresent()) revert(change.revertedTo(lastGood.get()), failure);
        else if (state.lacksVersion()) settleFailure(state.record().withoutSwitch(), failure);
        else settleFailure(state.record().settledAt(change.to(), setup, /* isConfirmed= */ false), failure);
    }

    /** A full disk may be why the hook has failed, and must not prevent the revert. */
    private void revert(Switch change, Failure failure) {
        save(state.record().failed(failure).switching(change, setup), /* isRequired= */ false);
        enter(new Step.Reverting(change, failure), new Action.Link(change.to()), new Action.RunHooks(change));
        if (state.status().cause() != Cause.HOOK_RUNNING) showHook();
    }

    private void afterRevert(Switch change, Failure first, Event.HooksEnded hooks) {
        String problem = hooks.problem();
        Failure failure = problem == null ? first : first.withFailedRevert(problem);
        // A machine leaves the last good version only for one that a hook has accepted.
        Optional<Long> lastGood = state.lastGoodBesides(change)
                .filter(number -> problem != null || (!hooks.isJudged() && number.equals(change.from())));
        if (lastGood.isPresent()) {
            park(change.revertedTo(lastGood.get()), failure);
            return;
        }
        settleFailure(state.record().settledAt(change.to(), setup, /* isConfirmed= */ problem == null), failure);
        if (change.to() != null) tell(wording.reverted(change.version(), problem));
    }

    /** The server is probably dead, and will load {@code current} at its next start. */
    private void park(Switch change, Failure failure) {
        save(state.record().failed(failure).switching(change, setup), /* isRequired= */ false);
        enter(new Step.Parking(change, failure), new Action.Link(change.to()), new Action.MoveConsumers(change));
    }

    private void afterParking(Switch change, Failure failure) {
        settleFailure(
                state.record().settledAt(change.to(), setup, /* isConfirmed= */ false),
                failure.withReason(wording.leftAt(change.version(), failure.reason())));
        tell(wording.parked(change.version()));
    }

    private void settleFailure(FolderRecord outcome, Failure failure) {
        if (!failure.isOfOtherAgent(setup)) state = state.with(state.memory().failed(failure));
        settle(outcome.failed(failure));
    }

    private void settle(FolderRecord outcome) {
        save(outcome);
        enter(new Step.Settling(), new Action.Settle());
    }

    /** Only the goal's own hook counts as staged, since the tracker takes that to mean that the machine has the goal's version. */
    private void showHook() {
        Goal goal = state.goal();
        if (goal == null
                || !state.hasHook()
                || !(state.step() instanceof Step.InHook running)
                || running.change().to() == null) return;
        Switch change = running.change();
        boolean isThisTry = !change.isRevert()
                && Math.abs(change.counter()) == goal.counter()
                && change.attempt() == goal.attempt();
        if (isThisTry && change.version() == goal.version().number())
            show(Status.of(Cause.HOOK_RUNNING, wording.hookIsRunning(state.consumers())));
        else if (isThisTry)
            show(Status.of(Cause.DOWNLOADING, "starting with v" + change.version() + ", the last good version"));
        else show(Status.of(Cause.EARLIER_HOOK, "the hook of v" + change.version() + " is still running"));
    }

    // The end of a pass

    private void afterCheck(ArtifactVersion live, @Nullable Status defect) {
        Optional<Status> obstacle = Optional.ofNullable(defect)
                .or(state.vitals()::obstacle)
                .or(() -> Optional.ofNullable(state.consumers().obstacle()));
        Cause before = state.status().cause();
        conclude(obstacle.orElse(Status.of(Cause.LIVE)));
        if (state.status().cause() == Cause.LIVE && (before == Cause.SERVER_STARTING || before == Cause.START_FAILED))
            tell(wording.live(live.number()));
    }

    /** If another agent or an earlier home has switched back, this agent's hook follows first. */
    private void holdFailure(Goal goal, Failure failure) {
        Long live = state.record().live();
        Long own = state.record().versionOf(setup).orElse(null);
        boolean isBack = live != null
                && live.equals(state.folder().linked())
                && live != goal.version().number();
        if (isBack && !Objects.equals(own, live) && (failure.isOfOtherAgent(setup) || failure.fatal() != null)) {
            revert(
                    new Switch(
                            own,
                            live,
                            goal.counter(),
                            goal.attempt(),
                            /* isRevert= */ true,
                            null,
                            goal.lastGood(live).orElse(null)),
                    failure);
            return;
        }
        if (failure.fatal() != null && live != null && goal.fallsBackTo(live)) markReady(live);
        conclude(new Status(Cause.UPDATE_FAILED, wording.failure(failure)));
    }

    /** Only an error in an update holds until the next try. Any other ends with its cause. */
    private void afterError(Status problem) {
        // The switch may have stopped the server, and the next pass may be unable to open the folder.
        if (state.step() instanceof Step.InHook || state.step() instanceof Step.Settling) serveLinkedVersion();
        if (problem.cause() != Cause.IO_ERROR) {
            restAfter(problem);
            return;
        }
        switch (state.step()) {
            case Step.Staging(Target target)
            when target.purpose() == Purpose.FIRST -> skipFirstVersion(target, problem);
            case Step.Confirming _ -> startOver();
            case Step.Staging _, Step.Preparing _, Step.InHook _, Step.Settling _ -> failUpdate(problem.reason());
            default -> restAfter(problem);
        }
    }

    private void failUpdate(Advice reason) {
        Goal goal = state.goal();
        if (goal == null || state.memory().isDue()) {
            rest();
            return;
        }
        Failure failure = Failure.of(goal, setup, reason);
        state = state.with(state.memory().failed(failure));
        tell(wording.updateFailed(goal.version().number(), reason));
        save(state.record().failed(failure), /* isRequired= */ false);
        conclude(new Status(Cause.UPDATE_FAILED, reason));
    }

    private void restAfter(Status problem) {
        boolean keepsFailure = state.status().cause() == Cause.UPDATE_FAILED && problem.cause() != Cause.NO_DISK;
        if (state.goal() != null && !keepsFailure) showOutcome(problem);
        if (problem.cause().isBlocking()) rest(FOLDER_POLL_INTERVAL);
        else rest();
    }

    /** Shows how the pass has ended, unless something has changed since it began. */
    private void conclude(Status outcome) {
        Goal goal = state.goal();
        if (goal == null || state.memory().isDue()) {
            startOver();
            return;
        }
        showOutcome(outcome);
        if (!state.isLive(goal.version())) actions.add(new Action.TendCurrent(goal));
        enter(new Step.Tidying(), new Action.Prune(goal.versionNumbers()));
    }

    /** A machine that never catches up with the tag must still delete old versions. The newest stays, as the next download's base. */
    private void startOver() {
        Goal goal = state.goal();
        Set<Long> kept = state.folder().kept();
        if (goal == null || kept.isEmpty() || kept.contains(goal.version().number())) {
            rest();
            return;
        }
        Set<Long> wanted = new HashSet<>(goal.versionNumbers());
        wanted.add(Collections.max(kept));
        enter(new Step.Tidying(), new Action.Prune(wanted));
    }

    /** Tells the user once, although a problem is found in every pass. */
    private void showOutcome(Status outcome) {
        if (outcome.cause().needsNotice() && !outcome.equals(state.status())) tell(wording.problem(outcome.reason()));
        show(outcome);
    }

    private void rest() {
        Goal goal = state.goal();
        enter(
                new Step.Idle(),
                new Action.Close(),
                new Action.Rest(goal == null ? 0 : goal.version().files()));
    }

    private void rest(Duration time) {
        enter(new Step.Idle(), new Action.Close(), new Action.Sleep(time));
    }

    // Building the transition

    private void enter(Step step, Action... work) {
        state = state.with(step);
        Collections.addAll(actions, work);
    }

    private void save(FolderRecord next) {
        save(next, /* isRequired= */ true);
    }

    private void save(FolderRecord next, boolean isRequired) {
        if (!next.equals(state.record())) actions.add(new Action.Save(next, isRequired));
        state = state.with(state.folder().with(next));
    }

    private void show(Status status) {
        state = state.with(state.thisTry().with(status));
    }

    private void markReady(@Nullable Long version) {
        state = state.with(state.thisTry().readyWith(version));
    }

    private void tell(Advice notice) {
        actions.add(new Action.Notify(notice));
    }
}
