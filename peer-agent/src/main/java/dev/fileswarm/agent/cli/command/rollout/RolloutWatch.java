package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Member;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.model.Count;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.Subscriber;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows one rollout until a goal is reached. It only reads: ending a watch does not affect the rollout. Not thread-safe. */
public final class RolloutWatch {
    /** While no subscriber changes its state, the list is read only for their progress. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

    private static final Set<String> GONE =
            Set.of(ProblemCode.ARTIFACT_NOT_FOUND, ProblemCode.TAG_NOT_FOUND, ProblemCode.VERSION_NOT_FOUND);

    private final Invocation invocation;
    private final Output output;
    private final RolloutId id;
    private final Goal goal;
    private final Poller poller;
    private final RolloutDisplay display;

    /** Online when this watch began, which may be long after the rollout did. */
    private final Set<PeerName> onlineAtStart = new HashSet<>();

    private @Nullable Snapshot last;
    private Duration listedAt = Duration.ZERO;

    private RolloutWatch(Invocation invocation, RolloutId id, Goal goal) {
        this.invocation = invocation;
        this.output = invocation.output();
        this.id = id;
        this.goal = goal;
        this.poller = new Poller(invocation, goal.timeout());
        this.display = new RolloutDisplay(invocation);
    }

    /**
     * Waits for the goal, and returns the fields that it adds to the JSON result.
     *
     * @throws dev.fileswarm.agent.cli.process.CommandFailure if the rollout fails, is superseded, or takes too long
     */
    public static Map<String, Object> await(Invocation invocation, RolloutId id, Goal goal)
            throws IOException, AgentException, InterruptedException {
        if (!goal.waits()) return Map.of();
        try {
            return Farewell.before(new RolloutWatch(invocation, id, goal)::await);
        } catch (InterruptedException e) {
            invocation.output().note("the rollout continues; follow it: " + id.watchCommand());
            throw e;
        }
    }

    private Map<String, Object> await() throws IOException, InterruptedException {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (goal.live()) {
            Snapshot done = awaitLive();
            reportSuccess(done);
            fields.put("rollout", RolloutJson.of(done));
        }
        if (goal.copies() > 0) fields.put("copies", awaitCopies());
        return fields;
    }

    private Snapshot awaitLive() throws IOException, InterruptedException {
        try {
            do {
                Snapshot snapshot = poll().orElse(null);
                if (snapshot == null) continue;
                if (snapshot.rollout().complete() && missing(snapshot).isEmpty()) return snapshot;
                // One failure does not end the wait for the others, for whom this machine may be the only source.
                if (snapshot.rollout().halted() || (snapshot.rollout().failed() && snapshot.isSettled()))
                    throw RolloutFailures.failed(snapshot, invocation.member());
                if (goal.needsSource() && snapshot.lacksSource()) throw RolloutFailures.noSource(snapshot);
            } while (poller.awaitNext(last == null ? 0 : last.subscribers().size()));
            if (last != null && last.rollout().failed()) throw RolloutFailures.failed(last, invocation.member());
            if (last == null || poller.isTrackerDown())
                throw RolloutFailures.timedOutUnseen(id.reference(), goal.timeout());
            throw RolloutFailures.timedOut(last, missing(last), goal.timeout());
        } finally {
            output.progress("");
            if (last != null) display.finish(last);
        }
    }

    /** Reads and shows the rollout. Returns empty if the tracker cannot tell its state now. */
    private Optional<Snapshot> poll() throws IOException {
        Rollout rollout = read(tracker -> tracker.rollouts().rollout(id.owner(), id.name(), id.tag()))
                .orElse(null);
        if (rollout == null || rollout.counter() < id.counter()) return Optional.empty();
        if (rollout.counter() > id.counter()) throw RolloutFailures.superseded(id.version(), rollout);
        if (last != null
                && last.rollout().equals(rollout)
                && poller.elapsed().minus(listedAt).compareTo(PROGRESS_INTERVAL) < 0) return Optional.of(last);
        Optional<Snapshot> fresh = read(tracker -> tracker.rollouts().subscribers(id.owner(), id.name(), id.tag()))
                .map(subscribers -> new Snapshot(rollout, subscribers));
        fresh.ifPresent(this::accept);
        return fresh;
    }

    private void accept(Snapshot snapshot) {
        if (last == null) {
            snapshot.subscribers().stream()
                    .filter(Subscriber::online)
                    .forEach(subscriber -> onlineAtStart.add(subscriber.peer()));
            if (snapshot.subscribers().isEmpty()) display.explainNoSubscribers(snapshot);
            else if (onlineAtStart.isEmpty() && snapshot.in(State.LIVE).isEmpty())
                output.warn("no subscriber is online; waiting for " + Snapshot.names(snapshot.subscribers()));
        }
        last = snapshot;
        listedAt = poller.elapsed();
        display.update(snapshot);
        output.requireWritten();
    }

    /** The subscribers that have to be live and are not. */
    private List<Subscriber> missing(Snapshot snapshot) {
        return snapshot.subscribers().stream()
                .filter(subscriber -> State.of(subscriber) != State.LIVE)
                .filter(subscriber ->
                        goal.includesOffline() || subscriber.required() || onlineAtStart.contains(subscriber.peer()))
                .toList();
    }

    private void reportSuccess(Snapshot done) {
        output.done(done.liveSentence());
        List<Subscriber> offline = done.in(State.OFFLINE);
        if (!offline.isEmpty()) output.warn("offline, and to be updated on their return: " + Snapshot.names(offline));
    }

    private int awaitCopies() throws IOException, InterruptedException {
        PeerName self = invocation.member().name().orElse(null);
        Reference version = id.reference().withSelector(new Reference.Version(id.version()));
        if (!goal.live()) explainIfUnsubscribed();
        int copies = 0;
        do {
            int counted = read(tracker -> tracker.artifacts().completeCopies(id.owner(), id.name(), id.version(), self))
                    .orElse(copies);
            if (counted != copies) output.event("copies", Map.of("copies", counted, "wanted", goal.copies()));
            copies = counted;
            if (copies >= goal.copies()) {
                output.done(version + " is on " + Count.of(copies, "other peer"));
                return copies;
            }
            output.progress("waiting for copies on other peers: " + copies + " of " + goal.copies());
        } while (poller.awaitNext(goal.copies()));
        throw RolloutFailures.tooFewCopies(version, copies, goal);
    }

    private void explainIfUnsubscribed() throws IOException {
        read(tracker -> tracker.rollouts().rollout(id.owner(), id.name(), id.tag()))
                .filter(rollout -> rollout.subscribers() == 0)
                .ifPresent(rollout -> display.explainNoSubscribers(new Snapshot(rollout, List.of())));
    }

    private <T> Optional<T> read(Member.Call<T> call) throws IOException {
        try {
            return poller.read(call);
        } catch (TrackerProblemException e) {
            if (GONE.contains(e.code())) throw RolloutFailures.removed(id.reference());
            throw e;
        }
    }
}
