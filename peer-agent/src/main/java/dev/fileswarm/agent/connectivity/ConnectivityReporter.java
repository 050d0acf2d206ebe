package dev.fileswarm.agent.connectivity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.tracker.MemberClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.name.PeerName;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the tracker this machine's addresses behind NAT, and learns whether the tracker can connect to it. Thread-safe. */
public final class ConnectivityReporter implements PresenceListener {
    private static final Logger log = LoggerFactory.getLogger(ConnectivityReporter.class);

    /** A probe costs the tracker a TLS handshake. A change of addresses does not wait for this. */
    private static final Duration INTERVAL = Duration.ofMinutes(15);

    private static final int MAX_LOCAL_HOSTS = 4;

    enum State {
        /** Not reported yet. */
        UNKNOWN,
        /** The first probe is running. */
        PROBING,
        OPEN,
        CLOSED
    }

    private record Situation(long signIns, List<PeerEndpoint> listed, List<String> localHosts) {}

    private final PeerName self;
    private final TrackerClient tracker;
    private final Supplier<List<InetAddress>> listening;
    private final int port;
    private final Clock clock;
    private final ReentrantLock reporting = new ReentrantLock();

    /** A sign-in clears the report at the tracker. */
    private final AtomicLong signIns = new AtomicLong();

    private volatile List<PeerEndpoint> listed = List.of();
    private volatile State state = State.UNKNOWN;

    @GuardedBy("reporting")
    private @Nullable Situation reported;

    @GuardedBy("reporting")
    private long reportedNanos;

    public ConnectivityReporter(
            PeerName self, TrackerClient tracker, Supplier<List<InetAddress>> listening, int port, Clock clock) {
        this.self = self;
        this.tracker = tracker;
        this.listening = listening;
        this.port = port;
        this.clock = clock;
    }

    @Override
    public void signedIn(Session session) {
        listed = session.peer().addresses();
        signIns.incrementAndGet();
    }

    @Override
    public void renewed(Lease lease) {
        if (lease.addresses() != null) listed = lease.addresses();
    }

    /** Reports if something has changed or the last report is old. Takes seconds behind a firewall. */
    public void check() {
        if (!reporting.tryLock()) return;
        try {
            if (!situation().equals(reported) || clock.nanos() - reportedNanos >= INTERVAL.toNanos()) report();
        } catch (TrackerException e) {
            log.debug("Cannot report this machine's connectivity: {}", e.getMessage());
        } finally {
            reporting.unlock();
        }
    }

    State state() {
        return state;
    }

    /** Like {@link #state}, but waits for a report that is under way. */
    State awaitState() throws InterruptedException {
        reporting.lockInterruptibly();
        try {
            return state;
        } finally {
            reporting.unlock();
        }
    }

    State probe() throws TrackerException, InterruptedException {
        reporting.lockInterruptibly();
        try {
            report();
            return state;
        } finally {
            reporting.unlock();
        }
    }

    @GuardedBy("reporting")
    private void report() throws TrackerException {
        Situation situation = situation();
        if (situation.listed().isEmpty()) return; // not signed in
        if (state == State.UNKNOWN) state = State.PROBING;
        state = new MemberClient(tracker)
                .reportConnectivity(self, situation.localHosts(), port)
                .map(reachable -> reachable ? State.OPEN : State.CLOSED)
                .orElse(State.UNKNOWN);
        reported = situation;
        reportedNanos = clock.nanos();
    }

    private Situation situation() {
        return new Situation(signIns.get(), listed, localHosts(listed, listening.get()));
    }

    /** This machine's addresses if the tracker lists it at one that is not its own, which means NAT; otherwise none. */
    static List<String> localHosts(List<PeerEndpoint> listed, List<InetAddress> own) {
        boolean isBehindNat = listed.stream()
                .flatMap(address -> address.ipAddress().stream())
                .anyMatch(address -> !address.isLoopbackAddress() && !own.contains(address));
        if (!isBehindNat) return List.of();
        return own.stream()
                .sorted(Comparator.comparing(Inet6Address.class::isInstance))
                .limit(MAX_LOCAL_HOSTS)
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .toList();
    }
}
