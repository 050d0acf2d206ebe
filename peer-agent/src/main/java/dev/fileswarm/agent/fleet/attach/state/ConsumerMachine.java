package dev.fileswarm.agent.fleet.attach.state;

import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.attach.state.ConsumerState.Cause;
import dev.fileswarm.agent.fleet.attach.state.ConsumerState.Move;
import dev.fileswarm.agent.fleet.attach.state.ConsumerState.Step;
import dev.fileswarm.agent.fleet.serving.state.Verdict;
import dev.fileswarm.agent.fleet.serving.state.Wait;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of an attached consumer: a function from a state, the agent's unanswered request and the result of a step to the
 * next state and its actions.
 *
 * <pre>
 * step       does                                      then
 * Starting   links to the first version, and connects  Idle; Linking if a hook is due
 * Idle       serves, and waits for a request           Linking; Answering if there is nothing to do
 * Linking    stops the server, and moves the link      Entering
 * Entering   runs the hook, the server and the check   Settling
 * Settling   lets go of the former version             Answering after a request; otherwise Idle
 * Answering  tells the agent the outcome               Idle; Linking to go back after a failure
 * Parking    moves the link to a rollback's target     Idle
 * </pre>
 *
 * <p>A failure skips the remaining steps of a move. If a rollback fails in both directions, it leads to Parking.
 */
public final class ConsumerMachine {
    /** A state, and the actions of its step in their order. */
    public record Transition(ConsumerState state, List<ConsumerAction> actions) {}

    // An instance builds one transition.
    private final WorkloadOptions options;
    private final Message.@Nullable Request request;
    private final List<ConsumerAction> actions = new ArrayList<>();
    private long linked;
    private long settled;
    private @Nullable String problem;

    private ConsumerMachine(ConsumerState state, Message.@Nullable Request request) {
        this.options = state.options();
        this.request = request;
        this.linked = state.linked();
        this.settled = state.settled();
        this.problem = state.problem();
    }

    /**
     * Begins with a locked version.
     *
     * @param before the version of an earlier run, whose server may have outlived it; null for none
     * @param fallback the fallback that an interrupted switch has left; null for none
     */
    public static Transition start(
            WorkloadOptions options, long version, @Nullable Long before, @Nullable Long fallback) {
        Move due = options.onUpdate() != null && before != null && (fallback != null || before != version)
                ? new Move(before, version, Objects.equals(fallback, version) ? Cause.FAILURE : Cause.DELETION)
                : null;
        List<ConsumerAction> first = new ArrayList<>();
        first.add(due == null ? new ConsumerAction.Settle(version) : new ConsumerAction.SetFallback(version));
        first.add(new ConsumerAction.Link(version));
        if (due == null) first.add(new ConsumerAction.Serve(version));
        first.add(new ConsumerAction.Connect());
        return new Transition(
                new ConsumerState(options, new Step.Starting(due), due == null ? version : due.from(), version, null),
                List.copyOf(first));
    }

    /** Ends a step whose actions have all been performed. Only Entering has another verdict than none. */
    public static Transition advance(ConsumerState state, Message.@Nullable Request request, Verdict verdict) {
        ConsumerMachine machine = new ConsumerMachine(state, request);
        return switch (state.step()) {
            case Step.Starting step -> machine.afterStarting(step.move());
            case Step.Idle _ -> machine.plan();
            case Step.Linking step -> machine.afterLinking(step.move());
            case Step.Entering step -> machine.afterEntering(step.move(), verdict);
            case Step.Settling step -> machine.end(step.move(), null);
            case Step.Answering _ -> machine.afterAnswering();
            case Step.Parking step -> machine.afterParking(step.version());
        };
    }

    /** Ends a step that has a {@linkplain ConsumerState#target target}, after a file could not be used. */
    public static Transition fail(ConsumerState state, Message.@Nullable Request request, String error) {
        ConsumerMachine machine = new ConsumerMachine(state, request);
        return switch (state.step()) {
            case Step.Linking step -> machine.end(step.move(), "could not be run: " + error);
            case Step.Settling step -> machine.end(step.move(), "could not be run: " + error);
            case Step.Parking _ -> machine.warn(error).plan();
            default -> throw new IllegalStateException(state.step() + " cannot fail with: " + error);
        };
    }

    private Transition afterStarting(@Nullable Move due) {
        actions.add(new ConsumerAction.Announce(settled));
        return due == null ? plan() : begin(due);
    }

    private Transition plan() {
        if (request == null)
            return enter(new Step.Idle(), new ConsumerAction.Serve(linked), new ConsumerAction.AwaitRequest());
        if (request.isRetry()) actions.add(new ConsumerAction.Retry());
        if (request.version() == linked && (problem == null || request.isRevert()))
            return enter(new Step.Answering(), new ConsumerAction.Answer(linked, problem));
        return begin(
                new Move(linked, request.version(), request.isRevert() ? Cause.REVERT_REQUEST : Cause.SWITCH_REQUEST));
    }

    private Transition begin(Move move) {
        return link(new Step.Linking(move), move.to(), move.isRevert() ? move.to() : settled);
    }

    private Transition link(Step step, long version, long fallback) {
        return enter(
                step,
                new ConsumerAction.Lock(version),
                new ConsumerAction.SetFallback(fallback),
                new ConsumerAction.Leave(version),
                new ConsumerAction.Link(version));
    }

    /** The channel does not mark rollbacks, so any switch to an earlier version counts as one. */
    private Transition afterLinking(Move move) {
        linked = move.to();
        if (move.isRevert()) settled = linked;
        return enter(
                new Step.Entering(move),
                new ConsumerAction.Enter(
                        linked,
                        move.from() == linked ? null : move.from(),
                        move.isRevert(),
                        linked <= settled ? Wait.LENIENT : Wait.STRICT));
    }

    private Transition afterEntering(Move move, Verdict verdict) {
        problem = options.monitorsHealth()
                ? verdict.problem().map(why -> "failed: " + why).orElse(null)
                : verdict.hookProblem();
        if (problem != null) return end(move, problem);
        settled = linked;
        return enter(new Step.Settling(move), new ConsumerAction.Settle(settled));
    }

    private Transition end(Move move, @Nullable String failure) {
        actions.add(
                failure == null
                        ? new ConsumerAction.Announce(move.to())
                        : new ConsumerAction.Warn(subject() + " for v" + move.to() + " " + failure));
        return switch (move.cause()) {
            case SWITCH_REQUEST, REVERT_REQUEST ->
                enter(new Step.Answering(), new ConsumerAction.Answer(move.to(), failure));
            case FAILURE -> failure == null ? plan() : afterFailedReturn(move.from());
            case DELETION -> plan();
        };
    }

    /** The agent may be down, so a failed switch does not wait for its revert. */
    private Transition afterAnswering() {
        return linked != settled && request == null ? begin(new Move(linked, settled, Cause.FAILURE)) : plan();
    }

    /** A rollback that fails in both directions ends at its target, so that the server recovers at its next start. */
    private Transition afterFailedReturn(long target) {
        boolean agentDecides = request != null && (request.isRevert() || request.version() != settled);
        return target >= settled || agentDecides ? plan() : link(new Step.Parking(target), target, target);
    }

    private Transition afterParking(long version) {
        linked = version;
        settled = version;
        return warn(subject() + " failed in both directions; the link stays at v" + version)
                .plan();
    }

    private String subject() {
        return options.monitorsHealth() ? "the switch" : "the hook";
    }

    private ConsumerMachine warn(String text) {
        actions.add(new ConsumerAction.Warn(text));
        return this;
    }

    private Transition enter(Step step, ConsumerAction... work) {
        Collections.addAll(actions, work);
        return new Transition(new ConsumerState(options, step, linked, settled, problem), List.copyOf(actions));
    }
}
