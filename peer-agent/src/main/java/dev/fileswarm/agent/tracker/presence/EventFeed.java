package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.event.FeedListener;
import dev.fileswarm.agent.tracker.event.FeedReader;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tracker's events, as they happen: one stream, opened again where it broke, at this address or the next, resumed after
 * the last event that came. Runs on one virtual thread of its own, from {@link #start} to {@link #close}; it begins with the
 * first {@link #wake}, when there is a token.
 */
public final class EventFeed implements PresenceListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EventFeed.class);

    private final TrackerClient tracker;
    private final List<FeedListener> listeners = new CopyOnWriteArrayList<>();
    private final FeedPauses pauses;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Thread thread;
    private final RolloutWatches watches = new RolloutWatches(System::nanoTime, this::checkWatched);
    private boolean hasBegun; // used by the thread only
    private Set<ArtifactId> watched = Set.of(); // guarded by lock; written by the thread only

    private boolean isWoken; // guarded by lock
    private boolean needsAllPresence; // guarded by lock
    private boolean askedForAllPresence; // guarded by lock
    private FeedEvent.Opened open; // guarded by lock; null between streams
    private volatile boolean isClosed;
    private String cursor; // the thread's

    private EventFeed(TrackerClient tracker) {
        this.tracker = tracker;
        this.pauses =
                new FeedPauses(RandomGenerator.getDefault(), tracker.events().addressCount());
        this.thread = Supervisor.unstarted("tracker-events", this::run);
    }

    public static EventFeed start(TrackerClient tracker) {
        EventFeed feed = new EventFeed(tracker);
        feed.thread.start();
        return feed;
    }

    /** Adds a listener for all later events. Listeners are called in the order of adding, also after one has failed. */
    public void listen(FeedListener listener) {
        listeners.add(listener);
    }

    @Override
    public void settled() {
        wake();
    }

    @Override
    public void back() {
        wake();
    }

    /** There is a token, or the tracker is back: the stream is opened now, where it is not open. */
    public void wake() {
        lock.lock();
        try {
            isWoken = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Says whether the presence of every machine is needed, also in a large fleet. Reopens the stream if necessary. */
    public void needAllPresence(boolean isNeeded) {
        lock.lock();
        try {
            needsAllPresence = isNeeded;
            reopenIfUnsuitable();
        } finally {
            lock.unlock();
        }
    }

    public RolloutWatches watches() {
        return watches;
    }

    private void checkWatched() {
        lock.lock();
        try {
            reopenIfUnsuitable();
        } finally {
            lock.unlock();
        }
    }

    /** Forgets the last stream, and returns whether the next one may be narrowed. */
    private boolean beginStream() {
        lock.lock();
        try {
            open = null;
            askedForAllPresence = needsAllPresence;
            watched = watches.artifacts();
            return !askedForAllPresence;
        } finally {
            lock.unlock();
        }
    }

    private void opened(FeedEvent.Opened stream) {
        pauses.opened();
        lock.lock();
        try {
            open = stream;
            reopenIfUnsuitable();
        } finally {
            lock.unlock();
        }
    }

    private void reopenIfUnsuitable() {
        if (open == null) return;
        boolean isUnsuitable =
                !watched.equals(watches.artifacts()) || (needsAllPresence ? open.isNarrowed() : askedForAllPresence);
        if (!isUnsuitable) return;
        open = null;
        wake();
        tracker.events().cancel();
    }

    @Override
    public void close() {
        isClosed = true;
        tracker.events().cancel();
        thread.interrupt();
        Threads.awaitEnd(thread);
    }

    private void run() throws InterruptedException {
        if (!hasBegun) pause(Long.MAX_VALUE);
        hasBegun = true;
        while (!isClosed) pause(once());
    }

    /** @return how long to wait before the next try, in milliseconds */
    private long once() {
        FeedReader reader = new FeedReader(this::tell, cursor);
        try {
            boolean mayNarrow = beginStream();
            tracker.events().read(cursor, mayNarrow, watched, reader);
            return ended(reader);
        } catch (TrackerProblemException e) {
            log.info("The tracker refused the event stream: {}", e.getMessage());
            if (e.isPassing() || e.isTokenEnded()) tell(new FeedEvent.Ended(e.getMessage()));
            if (e.status() == 400) reader.forgetCursor();
            return e.isPassing() ? Math.max(e.retryAfterMillis(), pauses.failedMillis()) : FeedPauses.HOPELESS_MILLIS;
        } catch (TrackerException e) {
            log.debug("Cannot open the event stream: {}", e.getMessage());
            tell(new FeedEvent.Ended(e.getMessage()));
            return pauses.failedMillis();
        } finally {
            cursor = reader.cursor();
            watches.streamEnded();
        }
    }

    private long ended(FeedReader reader) {
        String why = reader.goodbye() != null
                ? "closed by the tracker: " + reader.goodbye()
                : reader.failure() != null ? String.valueOf(reader.failure().getMessage()) : "connection closed";
        log.info("The event stream ended: {}", why);
        tell(new FeedEvent.Ended(why));
        // Another process of the same peer took its place: taking it back at once would go on for ever.
        if ("replaced".equals(reader.goodbye())) return FeedPauses.LONGEST_MILLIS;
        return pauses.failedMillis();
    }

    private void tell(FeedEvent event) {
        if (isClosed) return;
        if (event instanceof FeedEvent.Opened stream) opened(stream);
        if (event instanceof FeedEvent.RolloutChanged rollout) {
            watches.changed(rollout);
            checkWatched();
        }
        if (event instanceof FeedEvent.Changed change) watches.changed(change);
        for (FeedListener listener : listeners) Supervisor.runOnce(() -> listener.on(event));
    }

    private void pause(long millis) throws InterruptedException {
        long nanos = millis == Long.MAX_VALUE ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
        lock.lockInterruptibly();
        try {
            while (!isWoken && nanos > 0) nanos = changed.awaitNanos(nanos);
            isWoken = false;
        } finally {
            lock.unlock();
        }
    }
}
