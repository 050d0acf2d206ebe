package dev.fileswarm.agent.fleet.rollout;

import dev.fileswarm.agent.tracker.TrackerException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Paces repeated reads from the tracker until a timeout, and outlasts the tracker's outages. Not thread-safe. */
final class Poller {
    private static final long MIN_INTERVAL_MILLIS = 100;
    private static final long MAX_INTERVAL_MILLIS = 2_000;

    /** A read costs the tracker a pass over all subscribers. */
    private static final long MILLIS_PER_SUBSCRIBER = 2;

    private static final long MAX_FLEET_INTERVAL_MILLIS = 10_000;

    /** The interval grows with the wait, and delays the result by at most this fraction of it. */
    private static final long ELAPSED_PER_INTERVAL = 50;

    private final Rollouts.Tracker tracker;
    private final Consumer<String> notes;
    private final Duration timeout;
    private final long startNanos = System.nanoTime();
    private boolean trackerDown;

    Poller(Rollouts.Tracker tracker, Consumer<String> notes, Duration timeout) {
        this.tracker = tracker;
        this.notes = notes;
        this.timeout = timeout;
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

    /** Sleeps until the next read is due. Returns false at once if the timeout has passed. */
    boolean awaitNext(int subscribers) throws InterruptedException {
        long remainingMillis = timeout.minus(elapsed()).toMillis();
        if (remainingMillis <= 0) return false;
        Thread.sleep(Math.min(remainingMillis, intervalMillis(elapsed(), subscribers)));
        return true;
    }

    static long intervalMillis(Duration elapsed, int subscribers) {
        long byAge = Math.clamp(elapsed.toMillis() / ELAPSED_PER_INTERVAL, MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS);
        return Math.clamp(subscribers * MILLIS_PER_SUBSCRIBER, byAge, MAX_FLEET_INTERVAL_MILLIS);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    boolean isTrackerDown() {
        return trackerDown;
    }
}
