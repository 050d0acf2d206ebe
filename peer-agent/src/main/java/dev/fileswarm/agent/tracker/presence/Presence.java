package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.tracker.PresenceState;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TokenRenewal;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a peer online: signed in, its lease renewed, its holdings announced. Runs on one virtual thread of its own, from
 * {@link #start} to {@link #close}, and comes back by itself when the tracker was away.
 */
public final class Presence implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Presence.class);

    /** A call is not kept waiting for a token for longer. */
    private static final long TOKEN_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How long a tracker that does not answer is waited for at the end. */
    private static final Duration SIGN_OUT_LIMIT = Duration.ofSeconds(3);

    private final PresenceLoop loop;
    private final Announcer announcer;
    private final TrackerClient tracker;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition stepped = lock.newCondition();
    private final Thread thread;

    /** Guarded by {@link #lock}. */
    private boolean isWoken;

    private volatile boolean isClosed;

    /**
     * Who goes online, and how.
     *
     * @param joinSecrets read whenever the tracker does not know the name, and tried in order
     * @param knownTrackerId see {@link SignOn}; null before it is known
     */
    public record Identity(
            PeerName name,
            Signer signer,
            SignOn.ListenPorts ports,
            Supplier<List<String>> joinSecrets,
            String knownTrackerId) {}

    private Presence(TrackerClient tracker, Identity identity, long epoch, PresenceListener listener) {
        this.tracker = tracker;
        this.announcer = new Announcer(epoch, this::wake);
        PresenceState state = new PresenceState(RandomGenerator.getDefault(), System.nanoTime());
        PresenceCalls calls = new TrackerPresenceCalls(tracker, identity);
        this.loop = new PresenceLoop(state, announcer, calls, listener, System::nanoTime);
        this.thread = Supervisor.unstarted("presence", this::run);
    }

    /**
     * Goes online, now or as soon as the tracker can be reached.
     *
     * @param tracker for this presence alone to set the token of; others' calls whose token has ended wait for the next
     * @param epoch higher than that of any earlier run of this peer, such as the time of day in milliseconds
     */
    public static Presence start(TrackerClient tracker, Identity identity, long epoch, PresenceListener listener) {
        Presence presence = new Presence(tracker, identity, epoch, listener);
        tracker.renewTokens(presence.new Renewal());
        presence.thread.start();
        return presence;
    }

    /** Where what this peer holds is told. */
    public Announcer announcer() {
        return announcer;
    }

    /** Asks the tracker now, over a fresh connection, as something hints that it or the way to it may be gone. */
    public void check() {
        tracker.dropIdleConnections();
        loop.check();
        wake();
    }

    /** Ends the thread. The lease runs out by itself; see {@link #signOut} for going at once. */
    @Override
    public void close() {
        isClosed = true;
        tellStepped();
        loop.end();
        thread.interrupt();
        Threads.awaitEnd(thread);
    }

    /** Ends the thread, and the lease where the tracker answers soon; else that runs out by itself. */
    public void signOut() {
        close();
        Thread signingOut = Thread.ofVirtual().name("sign out").start(this::endLease);
        try {
            signingOut.join(SIGN_OUT_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        signingOut.interrupt();
    }

    private void endLease() {
        try {
            tracker.signOut();
        } catch (TrackerException e) {
            log.info("Cannot sign out: {}", e.getMessage());
        }
    }

    private final class Renewal implements TokenRenewal {
        @Override
        public boolean await(String ended) {
            return awaitToken(ended);
        }

        @Override
        public void failIfDelayed(TrackerAddress address) throws TrackerException {
            if (Thread.currentThread() == thread || isClosed) return;
            loop.failIfUpgradeIsDue();
            if (!loop.isReconnecting()) return;
            var attempt = new TrackerUnreachableException.Attempt(
                    address, "the agent is still signing in", "try again in a moment");
            throw new TrackerUnreachableException(List.of(attempt), null);
        }
    }

    private boolean awaitToken(String ended) {
        if (Thread.currentThread() == thread) return false; // it would wait for itself
        loop.askForToken();
        wake();
        long left = TOKEN_PATIENCE_NANOS;
        lock.lock();
        try {
            while (isStillDue(ended) && left > 0) left = stepped.awaitNanos(left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        return !Objects.equals(tracker.token(), ended);
    }

    private boolean isStillDue(String ended) {
        return !isClosed && loop.isTokenDue() && Objects.equals(tracker.token(), ended);
    }

    private void run() throws InterruptedException {
        while (!isClosed) {
            long untilNanos = loop.step();
            tellStepped();
            sleepUntil(untilNanos);
        }
    }

    private void wake() {
        lock.lock();
        try {
            isWoken = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private void tellStepped() {
        lock.lock();
        try {
            stepped.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void sleepUntil(long untilNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = untilNanos - System.nanoTime();
            while (!isWoken && left > 0) {
                left = changed.awaitNanos(Math.min(left, TimeUnit.HOURS.toNanos(1)));
            }
            isWoken = false;
        } finally {
            lock.unlock();
        }
    }
}
