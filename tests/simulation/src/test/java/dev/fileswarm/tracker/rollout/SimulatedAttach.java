package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.server.Roster;
import dev.fileswarm.agent.fleet.attach.server.RosterConnection;
import dev.fileswarm.agent.fleet.attach.state.ConsumerAction;
import dev.fileswarm.agent.fleet.attach.state.ConsumerMachine;
import dev.fileswarm.agent.fleet.attach.state.ConsumerState;
import dev.fileswarm.agent.fleet.serving.state.ServerMachine;
import dev.fileswarm.agent.fleet.serving.state.Verdict;
import dev.fileswarm.agent.fleet.subscription.state.Cause;
import dev.fileswarm.agent.fleet.subscription.state.ConsumerView;
import dev.fileswarm.agent.fleet.subscription.state.Event;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.state.Status;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Runs the real {@link ConsumerMachine} of an {@code attach --run}, one action at a time, against the agent's real {@link Roster}. */
final class SimulatedAttach implements Clock {
    /** Whether the next move of the link fails. */
    boolean isLinkStuck;

    private final WorkloadOptions options;
    private final SimulatedHost host;
    private final Set<Object> seen;

    // The folder's files.
    private Long live;
    private List<Attachment> rosterFile = List.of();

    // The agent's memory.
    private Roster roster;
    private boolean isListening;
    private Goal lastGoal;

    // The consumer's memory.
    private final Deque<ConsumerAction> actions = new ArrayDeque<>();
    private SimulatedSupervisor supervisor;
    private ConsumerState state;
    private RosterConnection connection;
    private Message.Request request;
    private Health health;

    SimulatedAttach(WorkloadOptions options, SimulatedHost host, Set<Object> seen) {
        this.options = options;
        this.host = host;
        this.seen = seen;
        restartConsumer();
    }

    // The agent's side

    void restartAgent() {
        roster = new Roster(this, options.timeoutSeconds(), Duration.ofMinutes(10), _ -> {});
        isListening = false;
        lastGoal = null;
        connection = null;
        request = null;
    }

    void open(FolderRecord record, Goal goal) {
        if (!isListening && live != null) roster.expect(rosterFile);
        isListening = true;
        if (record.pending() == null) settle(record.live());
        if (goal == null) return;
        if (lastGoal != null && !lastGoal.isSameTry(goal)) roster.retry();
        lastGoal = goal;
    }

    void settle(Long version) {
        if (live == null && version != null) roster.expectFirstConsumers(() -> true);
        live = version;
        roster.settle(version);
    }

    /** Returns null while the consumer has yet to answer. */
    Event.HooksEnded runHooks(FolderRecord.Switch change, boolean isFirstTick, boolean isUndone) {
        if (isFirstTick && !roster.hasHook()) return new Event.HooksEnded(null, false);
        Roster.Kind update = change.wasResumed() == null ? Roster.Kind.UPDATE : Roster.Kind.RESUMED_UPDATE;
        if (isFirstTick)
            roster.begin(change.version(), change.isRevert() ? Roster.Kind.REVERT : update, change.returnsToLastGood());
        if (roster.isDecided()) return new Event.HooksEnded(roster.failure().orElse(null), roster.isAccepted());
        return isUndone ? new Event.HooksEnded("ended by a rollback", false) : null;
    }

    ConsumerView view() {
        if (!isListening) return new ConsumerView(rosterFile, null, null, null);
        RosterConnection.tick(roster);
        rosterFile = roster.expectedAfterRestart().stream()
                .filter(Attachment::hasHook)
                .toList();
        Status obstacle = roster.obstacle()
                .map(one -> Status.of(one.isFailure() ? Cause.CONSUMER_FAILED : Cause.CONSUMER_BEHIND, one.reason()))
                .orElse(null);
        return new ConsumerView(roster.attachments(), obstacle, roster.health().orElse(null), null);
    }

    Roster roster() {
        return roster;
    }

    // The consumer's side

    void restartConsumer() {
        if (connection != null) connection.drop();
        connection = null;
        request = null;
        state = null;
        health = null;
        supervisor = new SimulatedSupervisor(options, host, this::report, seen);
    }

    void work() {
        if (live == null) return;
        if (state == null) enter(ConsumerMachine.start(options, live, null, null));
        if (connection == null && isListening && !(state.step() instanceof ConsumerState.Step.Starting)) connect();
        supervisor.work();
        if (isLinkStuck
                && actions.getFirst() instanceof ConsumerAction.Link
                && state.target().isPresent()) {
            isLinkStuck = false;
            enter(ConsumerMachine.fail(state, request, "the link cannot be moved"));
            return;
        }
        Verdict verdict = perform(actions.getFirst());
        if (verdict == null) return;
        actions.removeFirst();
        if (actions.isEmpty()) enter(ConsumerMachine.advance(state, request, verdict));
    }

    /** Returns null while the action goes on. */
    private Verdict perform(ConsumerAction action) {
        switch (action) {
            case ConsumerAction.Enter enter -> {
                return supervisor.afterSwitch(
                        enter.version(), enter.waiting(), request != null && request.version() != enter.version());
            }
            case ConsumerAction.Leave leave -> {
                if (!supervisor.beforeSwitch(leave.version())) return null;
            }
            case ConsumerAction.AwaitRequest _ -> {
                if (request == null) return null;
            }
            case ConsumerAction.Serve serve -> supervisor.serve(serve.version());
            case ConsumerAction.Retry _ -> supervisor.retry();
            case ConsumerAction.Answer answer -> answer(answer);
            default -> {} // a consumer with a server reads none of its links again
        }
        return Verdict.NONE;
    }

    private void connect() {
        connection = new RosterConnection(
                roster,
                new Message.Hello(
                        "pod",
                        state.settled(),
                        options.timeoutSeconds(),
                        Message.Role.SERVER,
                        options.extraSeconds(ServerMachine.PORT_TIMEOUT)),
                next -> request = next);
        report(health);
    }

    private void answer(ConsumerAction.Answer answer) {
        if (request == null || request.version() != answer.version()) return;
        Message.Result result = new Message.Result(request.id(), answer.problem());
        request = null;
        connection.answer(result);
    }

    private void report(Health next) {
        health = next;
        if (connection != null && next != null) connection.report(next);
    }

    private void enter(ConsumerMachine.Transition transition) {
        state = transition.state();
        seen.add(state.step().getClass());
        actions.clear();
        actions.addAll(transition.actions());
    }

    @Override
    public long nanos() {
        return Duration.ofSeconds(host.now()).toNanos();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochSecond(host.now());
    }

    @Override
    public String toString() {
        return (state == null ? "" : state.step() + " at v" + state.linked() + ", ") + supervisor;
    }
}
