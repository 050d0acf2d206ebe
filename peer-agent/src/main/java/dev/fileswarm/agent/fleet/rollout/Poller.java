package dev.fileswarm.agent.fleet.rollout;

import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Repeats reads from the tracker until a deadline, woken by its events, and outlasts its outages. Not thread-safe. */
final class Poller {
    private static final long MIN_INTERVAL_MILLIS = 100;
    private static final long MAX_INTERVAL_MILLIS = 2_000;

    /** With events, a periodic read only finds the bytes done, which subscribers report once a second, and repairs a lost event. */
    private static final long REFRESH_MILLIS = 1_000;

    /** A read costs the tracker a pass over all subscribers. */
    private static final long MILLIS_PER_SUBSCRIBER = 2;

    private static final long MAX_FLEET_INTERVAL_MILLIS = 10_000;

    /** The interval grows with the wait, and delays the result by at most this fraction of it. */
    private static final long ELAPSED_PER_INTERVAL = 50;

    private final Rollouts.Tracker tracker;
    private final Consumer<String> notes;
    private final RolloutWatches.Handle events;
    private final WaitLimit.Deadline deadline;
    private final long startNanos = System.nanoTime();
    private boolean trackerDown;
    private boolean wasWoken;

    Poller(
            Rollouts.Tracker tracker,
            RolloutWatches.Handle events,
            Consumer<String> notes,
            WaitLimit.Deadline deadline) {
        this.tracker = tracker;
        this.notes = notes;
        this.events = events;
        this.deadline = deadline;
    }

    /** Returns empty if the tracker is unreachable or not ready. */
    <T> Optional<T> read(Rollouts.Call<T> call) throws IOException {
        try {
            T answer = tracker.read(call);
            if (trackerDown) notes.accept("the tracker is back");
            trackerDown = false;
            return Optional.of(answer);
        } catch (TrackerException e) {
            if (!e.isPassing() || Thread.currentThread().isInterrupted()) throw e;
            if (!trackerDown) notes.accept("the tracker is not answering; still waiting");
            trackerDown = true;
            return Optional.empty();
        }
    }

    /** Waits for an event, or until the next read is due. Returns false at once if the deadline has passed. */
    boolean awaitChange(int subscribers) throws InterruptedException {
        return await(subscribers, events.isStreaming() && !trackerDown ? REFRESH_MILLIS : 0);
    }

    /** Like {@link #awaitChange}, for something that can change without an event. */
    boolean awaitPoll(int subscribers) throws InterruptedException {
        return await(subscribers, 0);
    }

    private boolean await(int subscribers, long minIntervalMillis) throws InterruptedException {
        long remainingMillis = deadline.remaining().toMillis();
        if (remainingMillis <= 0) return false;
        long dueMillis = Math.min(remainingMillis, Math.max(minIntervalMillis, intervalMillis(elapsed(), subscribers)));
        // A large fleet sends events all the time, and they must not raise the rate of reads.
        long restMillis = Math.min(dueMillis, subscribers * MILLIS_PER_SUBSCRIBER);
        Thread.sleep(restMillis);
        wasWoken = events.await(Duration.ofMillis(dueMillis - restMillis));
        return true;
    }

    /** The rollout in the event that has ended the last wait. */
    Optional<Rollout> announced() {
        return events.announced().filter(_ -> wasWoken);
    }

    WaitLimit.Deadline deadline() {
        return deadline;
    }

    static long intervalMillis(Duration elapsed, int subscribers) {
        long byAge = Math.clamp(elapsed.toMillis() / ELAPSED_PER_INTERVAL, MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS);
        return Math.clamp(subscribers * MILLIS_PER_SUBSCRIBER, byAge, MAX_FLEET_INTERVAL_MILLIS);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    boolean isTrackerDown() {
        return trackerDown;
    }
}
