package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.fleet.serving.state.Verdict;
import dev.fileswarm.agent.fleet.serving.state.Wait;
import dev.fileswarm.agent.fleet.subscription.state.Action;
import dev.fileswarm.agent.fleet.subscription.state.Cause;
import dev.fileswarm.agent.fleet.subscription.state.ConsumerView;
import dev.fileswarm.agent.fleet.subscription.state.Event;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.state.Setup;
import dev.fileswarm.agent.fleet.subscription.state.Status;
import dev.fileswarm.agent.fleet.subscription.state.Step;
import dev.fileswarm.agent.fleet.subscription.state.SubscriberMachine;
import dev.fileswarm.agent.fleet.subscription.state.SubscriberState;
import dev.fileswarm.agent.fleet.subscription.state.Target;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the agent's real {@link SubscriberMachine} on a simulated folder, network and server, one action at a time. It hears and
 * reports only when it is told to. After each action, it checks the subscriber's promises against what has really happened.
 */
final class SimulatedAgent {

    private static final Reference MODEL = Reference.parse("anna/model");
    private static final Subscription WITH_HOOK = Subscription.of(
            "anna/model",
            "/srv/model",
            StorageOptions.keeping(SimulatedFolder.KEEP),
            new WorkloadOptions("reload", null, null, 60));
    private static final Subscription ATTACHABLE = new Subscription.Live(
            "anna/model",
            "/srv/model",
            StorageOptions.DEFAULT,
            WorkloadOptions.NONE,
            /* attachable= */ true,
            PathSelection.ALL);

    private static final int SLEEP_TICKS = 8;

    final String name;
    final SimulatedFolder folder;

    /** The steps and causes that this agent has been in. */
    final Set<Object> seen = new HashSet<>();

    /** Null without a server. */
    final SimulatedHost host;

    Instant seenAt = Instant.EPOCH;
    boolean online = true;
    boolean inCanaryGroup;
    boolean hasSource = true;
    boolean isServerDead;
    int downloadTicks = 2;

    /** Whether the rollout has stopped waiting for its running switch, as by a retry while it was offline. */
    boolean writtenOff;

    private final SimulatedTracker tracker;
    private final Subscription subscription;
    private final WorkloadOptions options;

    /** Null unless an attached consumer runs the server. */
    private final SimulatedAttach attach;

    /** Null unless the subscription runs the server. */
    private SimulatedSupervisor supervisor;

    private boolean isLinkStuck;
    private final Deque<Action> actions = new ArrayDeque<>();
    private final Set<Long> judged = new HashSet<>();

    private SubscriberState state;
    private SubscriberState reported;
    private Report lastReport;
    private int homes;
    private long canaryAtCounter;
    private boolean isInherited;
    private boolean hasConsumer;
    private int ticksOfAction;

    /** The version that a hook has loaded, unless one has begun or failed since. */
    private Long loaded;

    /** Whether a switch has taken a working server out of service. */
    private boolean isSwitching;

    /** Whether the hook has failed in both directions in the running switch. */
    private boolean hasFailedTwice;

    SimulatedAgent(String name, SimulatedTracker tracker, SimulatedFolder folder, boolean isAttachable) {
        this(name, tracker, folder, isAttachable ? ATTACHABLE : WITH_HOOK, null, null);
    }

    SimulatedAgent(
            String name, SimulatedTracker tracker, SimulatedHost host, WorkloadOptions options, boolean attaches) {
        this(name, tracker, new SimulatedFolder(), attaches ? ATTACHABLE : running(options), host, options);
    }

    private SimulatedAgent(
            String name,
            SimulatedTracker tracker,
            SimulatedFolder folder,
            Subscription subscription,
            SimulatedHost host,
            WorkloadOptions options) {
        this.name = name;
        this.host = host;
        this.options = options;
        this.attach = host != null && subscription.attachable() ? new SimulatedAttach(options, host, seen) : null;
        this.tracker = tracker;
        this.folder = folder;
        this.subscription = subscription;
        tracker.fleet.add(this);
        restart();
    }

    private static Subscription running(WorkloadOptions options) {
        return Subscription.of("anna/model", "/srv/model", StorageOptions.keeping(SimulatedFolder.KEEP), options);
    }

    /** A crash, after which only the folder is left. */
    void restart() {
        if (attach != null) attach.restartAgent();
        else if (host != null)
            supervisor =
                    new SimulatedSupervisor(options, host, health -> observe(new Event.HealthChanged(health)), seen);
        unlock();
        actions.clear();
        ticksOfAction = 0;
        hasFailedTwice = false;
        reported = null;
        state = SubscriberState.initial(new Setup(subscription, MODEL, name + "/" + homes), false);
        setConsumer(hasConsumer);
        noteConsumers();
        advance(new Event.Cancelled());
    }

    void restartSupervisor() {
        if (attach == null) restart();
        else attach.restartConsumer();
    }

    /** Makes the next move of the server's link fail. A subscribed folder is read-only from then on. */
    void blockLink() {
        if (attach == null) isLinkStuck = true;
        else attach.isLinkStuck = true;
    }

    /** A new pod, with a new home and server, takes over the folder. */
    void replaceHome() {
        homes++;
        lastReport = null; // the tracker keeps reports by membership

        isInherited = !isAttachable();
        loaded = null;
        isSwitching = false;
        restart();
    }

    void setConsumer(boolean isAttached) {
        hasConsumer = isAttached && folder.record.live() != null;
        observe(new Event.ConsumersChanged(new ConsumerView(
                hasConsumer ? List.of(new Attachment("server", folder.record.live(), true, false)) : List.of(),
                null,
                null,
                null)));
    }

    void contact() {
        online = true;
        seenAt = tracker.now;
        hear();
        report();
    }

    void hear() {
        if (tracker.state().canaries().contains(name)) canaryAtCounter = tracker.counter();
        boolean lacksVersion = folder.linked == null
                || state.settledVersion(() -> Optional.of(folder.record), isInherited)
                        .isEmpty();
        Goal goal = tracker.goalOf(name, lacksVersion);
        if (supervisor != null && goal.retries(state.goal())) supervisor.retry();
        if (attach != null && goal.retries(state.goal())) attach.roster().restartUnhealthy();
        noteConsumers();
        observe(new Event.Assigned(goal));
    }

    void report() {
        if (state.goal() == null) return;
        reported = state;
        Cause cause = state.status().cause();
        Long linked = folder.linked;
        Attachments attachments = isAttachable()
                ? new Attachments(0, List.of(), state.hasHook(), state.isJudged(linked), state.hasWithdrawn())
                : null;
        lastReport = new Report(
                "",
                "",
                "",
                state.goal().counter(),
                state.goal().attempt(),
                cause.state(),
                linked,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                attachments,
                cause.isBlocking(),
                linked != null && state.isConfirmed(linked),
                state.health());
    }

    /** Spends one tick on the next action. If {@code fails} is set, a download or a hook that ends in this tick fails. */
    void work(boolean fails) {
        if (supervisor != null) supervisor.work();
        if (attach != null) attach.work();
        Event.Result result = perform(actions.getFirst(), fails);
        noteConsumers();
        ticksOfAction++;
        if (result != null) {
            ticksOfAction = 0;
            actions.removeFirst();
            if (result instanceof Event.Failed) actions.clear();
            if (actions.isEmpty()) advance(result);
        }
        if (isLive() && !isAttachable())
            require(runs(state.goal().version().number()), "live means that the subscriber's own hook has succeeded");
        if (isLive()
                && host != null
                && (state.health() == null || state.health().is(Health.Status.HEALTHY)))
            require(
                    host.hasAnsweredWithin(
                            SimulatedSupervisor.DETECTION_SECONDS,
                            state.goal().version().number()),
                    "live means that the server answers from the version");
        seen.add(state.status().cause());
    }

    private void noteConsumers() {
        ConsumerView view = attach == null ? state.consumers() : attach.view();
        if (!view.equals(state.consumers())) observe(new Event.ConsumersChanged(view));
    }

    /** Returns null while the action goes on. */
    private Event.Result perform(Action action, boolean fails) {
        boolean isObsolete = SubscriberMachine.isObsolete(state);
        return switch (action) {
            case Action.Open _ -> open();
            case Action.Close _ -> done(this::unlock);
            case Action.Sleep _, Action.Rest _ -> isObsolete || ticksOfAction >= SLEEP_TICKS ? new Event.Done() : null;
            case Action.Stage stage -> stage(stage.target(), isObsolete, fails);
            case Action.Prepare prepare
            when (attach == null || attach.roster().isComplete())
                    && (!prepare.awaitsReport() || state.isReportedBy(reported)) -> new Event.Done();
            case Action.Prepare _ -> isObsolete ? new Event.Cancelled() : null;
            case Action.ReadHistory _ -> new Event.HistoryRead(tracker.history());
            case Action.Save save -> done(() -> folder.record = save.record());
            case Action.Link link -> link(link.version());
            case Action.RunHooks hooks -> runHooks(hooks.change(), fails || isServerDead || isObsolete);
            case Action.Settle _ -> done(this::settle);
            case Action.Serve serve -> done(() -> supervisor.serve(serve.version()));
            case Action.Check _ -> new Event.Examined(null);
            case Action.Prune prune -> done(() -> folder.prune(prune.wanted()));
            case Action.MoveConsumers move
            when attach != null ->
                attach.runHooks(move.change(), ticksOfAction == 0, /* isUndone= */ false) == null
                        ? null
                        : new Event.Done();
            case Action.MoveConsumers _, Action.TendCurrent _, Action.Notify _ -> new Event.Done();
        };
    }

    private Event.Result open() {
        if (!folder.isMounted) return new Event.Failed(Status.of(Cause.NO_DISK));
        if (folder.lockedBy != null) return new Event.Failed(Status.of(Cause.OTHER_AGENT));
        if (!folder.isWritable) return new Event.Failed(Status.of(Cause.IO_ERROR));
        folder.lockedBy = name;
        if (attach != null) attach.open(folder.record, state.goal());
        if (folder.record.pending() == null) isSwitching = false;
        return new Event.Opened(isInherited, false);
    }

    private void unlock() {
        if (name.equals(folder.lockedBy)) folder.lockedBy = null;
    }

    private Event.Result stage(Target target, boolean isObsolete, boolean fails) {
        long version = target.version().number();
        if (folder.has(version)) return new Event.Examined(null);
        if (isObsolete) return new Event.Cancelled();
        observe(new Event.Progressed(Status.of(hasSource ? Cause.DOWNLOADING : Cause.STALLED)));
        if (ticksOfAction < downloadTicks || (!hasSource && target.purpose() != Target.Purpose.FIRST)) return null;
        if (fails || !hasSource) return new Event.Failed(Status.of(Cause.IO_ERROR, "the download has failed"));
        folder.add(version);
        return new Event.Examined(null);
    }

    private Event.Result link(Long version) {
        require(version == null || folder.has(version), "current points to a whole version");
        if (supervisor != null && !supervisor.beforeSwitch(version)) return null;
        if (!isLinkStuck) return done(() -> folder.linked = version);
        isLinkStuck = false;
        folder.isWritable = false;
        return new Event.Failed(Status.of(Cause.IO_ERROR, "the link cannot be moved"));
    }

    private Event.Result runHooks(FolderRecord.Switch change, boolean fails) {
        if (change.to() == null) return new Event.HooksEnded(null, false);
        if (ticksOfAction == 0) {
            boolean isFirstVersion = change.counter() < 0;
            if (loaded != null && !isFirstVersion && !change.isRevert() && change.wasResumed() == null)
                isSwitching = true;
            loaded = null;
            return null;
        }
        Event.HooksEnded ended = outcomeOf(change, fails);
        if (ended == null) return null;
        if (ended.problem() != null) {
            hasFailedTwice = change.isRevert();
            return ended;
        }
        loaded = change.to();
        if (ended.isJudged()) judged.add(loaded);
        return ended;
    }

    /** Returns null while the switch waits for a server. */
    private Event.HooksEnded outcomeOf(FolderRecord.Switch change, boolean fails) {
        if (attach != null) return attach.runHooks(change, ticksOfAction == 1, /* isUndone= */ fails);
        if (supervisor != null) {
            Verdict verdict = supervisor.afterSwitch(
                    change.version(), Wait.of(change.leavesVersion(), change.goesBack()), /* isUndone= */ fails);
            return verdict == null
                    ? null
                    : new Event.HooksEnded(verdict.problem().orElse(null), verdict.isAccepted());
        }
        boolean hasHook = hasConsumer || !isAttachable();
        return hasHook && fails
                ? new Event.HooksEnded("the hook has failed", false)
                : new Event.HooksEnded(null, hasHook);
    }

    private void settle() {
        if (attach != null) attach.settle(folder.record.live());
        isInherited = false;
        isSwitching = false;
        Goal goal = state.goal();
        if (hasFailedTwice && goal != null && folder.record.failure().counter() == goal.counter()) {
            Long lastGood = tracker.lastGoodAt(goal.counter());
            require(
                    lastGood == null || !folder.has(lastGood) || lastGood.equals(folder.linked),
                    "after a failure in both directions, current is the last good version");
        }
        hasFailedTwice = false;
    }

    private void advance(Event.Result result) {
        SubscriberMachine.Transition transition =
                SubscriberMachine.advance(state, name.equals(folder.lockedBy) ? folder.view() : state.folder(), result);
        boolean wasSettled = folder.record.pending() == null && folder.record.failure() == null;
        state = transition.state();
        if (host != null && wasSettled && state.step() instanceof Step.Reverting) checkRetreat(state.goal());
        actions.addAll(transition.actions());
        seen.add(state.step().getClass());
        if (state.step() instanceof Step.Switching(FolderRecord.Switch change) && change.wasResumed() == null)
            checkSwitch(change.version(), state.goal());
    }

    /** The machine leaves a version whose switch had succeeded. It can only go by the phase that it has heard of. */
    private void checkRetreat(Goal goal) {
        require(goal.phase() != Phase.RELEASED, "after the release, health changes no version");
        require(!goal.attributes().containsKey("rollback"), "health undoes no rollback");
        require(canaryAtCounter == goal.counter(), "only a canary goes back by itself");
        seen.add(ServingFleet.Occurrence.CANARY_WENT_BACK);
    }

    private void checkSwitch(long version, Goal goal) {
        require(
                !tracker.wasRolledBack(version, goal.counter()),
                "only a person brings back a version that was rolled back");
        require(
                version == goal.version().number() || tracker.wasReleased(version),
                "a version other than the tag's was released");
        writtenOff = false;
    }

    private void observe(Event.Input input) {
        state = SubscriberMachine.observe(state, input);
    }

    private static Event.Result done(Runnable effect) {
        effect.run();
        return new Event.Done();
    }

    private void require(boolean holds, String rule) {
        if (!holds) tracker.require(false, rule + ", on " + name);
    }

    Report lastReport() {
        return lastReport;
    }

    boolean isAttachable() {
        return subscription.attachable();
    }

    boolean isLive() {
        return state.status().cause() == Cause.LIVE;
    }

    boolean isHealthyOn(long version) {
        return Health.healthy(version).equals(state.health());
    }

    boolean runs(long version) {
        return Objects.equals(loaded, version);
    }

    boolean hasJudged(long version) {
        return judged.contains(version);
    }

    int judgedVersions() {
        return judged.size();
    }

    boolean isSwitching() {
        return isSwitching;
    }

    @Override
    public String toString() {
        return "%n%s: %s, %s at move %s, current v%s, loaded v%s, %s, %s, %s"
                .formatted(
                        name,
                        state.step().getClass().getSimpleName(),
                        state.status().cause(),
                        state.goal() == null ? null : state.goal().counter(),
                        folder.linked,
                        loaded,
                        state.health(),
                        state.status().reason().text(),
                        attach == null ? supervisor : attach);
    }
}
