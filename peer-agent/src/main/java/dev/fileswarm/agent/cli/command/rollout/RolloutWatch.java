package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Trackers;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.fleet.rollout.Rollouts;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.RolloutsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Has a rollout watched, and prints its progress. Not thread-safe. */
final class RolloutWatch implements RolloutsService.WatchListener {
    private final Invocation invocation;
    private final Output output;
    private final RolloutId id;
    private final Goal goal;
    private final RolloutDisplay display;
    private final long startNanos;
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** The state that a terminal is redrawing. */
    private @Nullable RolloutSnapshot drawn;

    /** The last line, which follows the waits for copies and archives. */
    private @Nullable String conclusion;

    private int copies;

    /** Reacts to a rollout that has halted or failed, and returns the error that ends the command. */
    @FunctionalInterface
    interface FailureHandler {
        CommandFailure handle(RolloutSnapshot snapshot, @Nullable Long rollbackTarget) throws InterruptedException;
    }

    private RolloutWatch(Invocation invocation, RolloutId id, Goal goal, long startNanos) {
        this.invocation = invocation;
        this.output = invocation.output();
        this.id = id;
        this.goal = goal;
        this.startNanos = startNanos;
        this.display = new RolloutDisplay(invocation);
    }

    /**
     * Waits for the goal, and returns the fields that it adds to the JSON result.
     *
     * @throws CommandFailure if the rollout fails, is superseded, or takes too long
     */
    static Map<String, Object> await(Invocation invocation, RolloutId id, Goal goal)
            throws IOException, AgentException, InterruptedException {
        return await(invocation, id, goal, new RolloutFailures(invocation)::failedWithoutRollback);
    }

    /** The same, with another reaction to a halt or failure. */
    static Map<String, Object> await(Invocation invocation, RolloutId id, Goal goal, FailureHandler onFailure)
            throws IOException, AgentException, InterruptedException {
        if (!goal.waits()) return Map.of();
        return new RolloutWatch(invocation, id, goal, System.nanoTime()).run(onFailure);
    }

    /** Continues a wait that began in the agent's process. */
    static Map<String, Object> resume(Invocation invocation, RolloutId id, Goal goal, long startNanos)
            throws IOException, AgentException, InterruptedException {
        return new RolloutWatch(invocation, id, goal, startNanos)
                .run(new RolloutFailures(invocation)::failedWithoutRollback);
    }

    private Map<String, Object> run(FailureHandler onFailure) throws IOException, AgentException, InterruptedException {
        new RolloutFailures(invocation).requireReached(untilInterrupted(), id, goal, onFailure);
        return fields;
    }

    private WatchResult untilInterrupted() throws IOException, AgentException, InterruptedException {
        try {
            return Farewell.before(this::watchAndFinish);
        } catch (InterruptedException e) {
            invocation
                    .output()
                    .note(Advice.of("the rollout continues; follow it: ").and(id.watchCommand()));
            throw e;
        }
    }

    /** The service in this process, which asks the command's own tracker. */
    static Rollouts inThisProcess(Invocation invocation) {
        Rollouts.Tracker tracker = new Rollouts.Tracker() {
            @Override
            public <T> T read(Rollouts.Call<T> call) throws IOException {
                return invocation.member().read(call::make);
            }
        };
        return new Rollouts(tracker, _ -> Optional.empty(), RolloutWatches.withoutStream());
    }

    private WatchResult watchAndFinish() throws IOException, AgentException, InterruptedException {
        try {
            return watch();
        } finally {
            finishTable();
            if (conclusion != null) output.done(conclusion);
        }
    }

    /** The running agent watches, unless the command names another tracker. This process takes over if the agent ends. */
    private WatchResult watch() throws IOException, AgentException, InterruptedException {
        Optional<AgentService> agent = invocation.agent().running();
        try {
            if (agent.isPresent() && asksSameTracker(agent.get()))
                return agent.get().rollouts().watch(request(), this);
        } catch (AgentEndedException | ConnectException e) {
            if (Thread.interrupted()) throw (InterruptedException) new InterruptedException().initCause(e);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.AGENT_ENDING)) throw e;
        }
        return inThisProcess(invocation).watch(request(), this);
    }

    private boolean asksSameTracker(AgentService agent) throws IOException, AgentException {
        Trackers.Choice trackers = invocation.trackers();
        if (trackers.isFromSettings()) return true;
        String url = agent.status().tracker();
        return trackers.addresses().stream().anyMatch(address -> address.url().equals(url));
    }

    private WatchRequest request() {
        return new WatchRequest(
                id.reference().toString(),
                id.version(),
                id.counter(),
                goal.live() && !fields.containsKey("rollout"),
                goal.requirement(),
                goal.live() || invocation.isJob(),
                goal.copies(),
                goal.endsIfSuperseded(),
                invocation.config().name().orElse(null),
                goal.needsSource(),
                goal.timeout().after(Duration.ofNanos(System.nanoTime() - startNanos)));
    }

    @Override
    public void changed(RolloutSnapshot snapshot) {
        drawn = snapshot;
        display.update(snapshot);
        output.requireWritten();
    }

    @Override
    public void live(RolloutSnapshot snapshot) {
        finishTable();

        conclusion = conclusionOf(snapshot);
        List<Subscriber> offline = snapshot.in(RolloutSnapshot.Standing.OFFLINE);
        if (!offline.isEmpty())
            output.warn("offline, and to be updated on their return: " + RolloutSnapshot.names(offline));
        if (!snapshot.rollout().complete() && !snapshot.rollout().paused())
            output.note(Advice.of("the rollout continues; follow it: ").and(id.watchCommand()));
        fields.put("rollout", RolloutJson.of(snapshot));
    }

    private String conclusionOf(RolloutSnapshot snapshot) {
        String live = snapshot.liveSentence(id.text().toString());
        if (goal.pushStartNanos().isEmpty()) return live;
        Duration took =
                Duration.ofNanos(System.nanoTime() - goal.pushStartNanos().getAsLong());
        return live + " " + PushCost.of(snapshot, took);
    }

    @Override
    public void copies(int count) {
        if (count != copies) output.event("copies", Map.of("copies", count, "wanted", goal.copies()));
        copies = count;
        fields.put("copies", count);
        if (count >= goal.copies()) output.done(id.versionReference() + " is on " + Count.of(count, "other machine"));
        else output.progress("waiting for copies on other machines: " + count + " of " + goal.copies());
    }

    @Override
    public void unsubscribed(RolloutSnapshot snapshot, List<Rollout> otherTags) {
        display.explainNoSubscribers(snapshot);
        display.showOtherTags(otherTags);
    }

    @Override
    public void note(String text) {
        output.note(text);
    }

    @Override
    public void warning(String text) {
        output.warn(text);
    }

    private void finishTable() {
        output.progress("");
        if (drawn != null) display.finish(drawn);
        drawn = null;
    }
}
