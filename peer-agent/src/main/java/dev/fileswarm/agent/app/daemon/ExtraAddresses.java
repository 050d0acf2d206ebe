package dev.fileswarm.agent.app.daemon;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.tcp.MachineAddresses;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.name.PeerName;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advertises the addresses of this machine that the tracker cannot observe. The tracker sees only the source of the agent's
 * requests, which is useless to other peers if it is loopback or a proxy, and covers one IP version. It lists a further address
 * after finding this peer's key there. Thread-safe.
 */
@NullMarked
final class ExtraAddresses implements PresenceListener {
    private static final Logger log = LoggerFactory.getLogger(ExtraAddresses.class);

    /** How often to look for changes. A check makes no request unless something has changed. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Before addresses are offered again that the tracker could not reach. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(30);

    private static final int MAX_PER_IP_VERSION = 4;

    private final PeerName self;
    private final TrackerClient tracker;
    private final Supplier<List<InetAddress>> listening;
    private final Clock clock;
    private final ReentrantLock checking = new ReentrantLock();

    /** The tracker's listing of this peer, as last reported. */
    private volatile List<PeerEndpoint> listed = List.of();

    private volatile boolean isStarted;

    /** A sign-in clears the claims at the tracker. */
    private final AtomicBoolean hasSignedIn = new AtomicBoolean();

    @GuardedBy("checking")
    private Claim last = Claim.NONE;

    private record Claim(List<InetAddress> offered, List<InetAddress> accepted, long nanos) {
        static final Claim NONE = new Claim(List.of(), List.of(), 0);
    }

    ExtraAddresses(PeerName self, TrackerClient tracker, Supplier<List<InetAddress>> listening, Clock clock) {
        this.self = self;
        this.tracker = tracker;
        this.listening = listening;
        this.clock = clock;
    }

    /** The routable addresses that an agent listens on; none if its settings name the host to advertise. */
    static List<InetAddress> candidates(AgentSettings settings) {
        return settings.host().isPresent() ? List.of() : listening(settings);
    }

    static List<InetAddress> listening(AgentSettings settings) {
        return settings.bind()
                .filter(bind -> !bind.isAnyLocalAddress())
                .map(bind ->
                        Stream.of(bind).filter(MachineAddresses::isRoutable).toList())
                .orElseGet(MachineAddresses::routable);
    }

    /** Starts advertising. An agent that ends after a short download never needs to. */
    void start() {
        isStarted = true;
        checkInBackground();
    }

    @Override
    public void signedIn(Session session) {
        listed = session.peer().addresses();
        hasSignedIn.set(true);
        checkInBackground();
    }

    @Override
    public void renewed(Lease lease) {
        if (lease.addresses() != null) listed = lease.addresses();
    }

    /** Does not wait for the tracker, which takes seconds to give up on a firewalled address. */
    void checkInBackground() {
        if (isStarted) Thread.ofVirtual().name("extra addresses").start(this::check);
    }

    void check() {
        if (!checking.tryLock()) return;
        try {
            if (hasSignedIn.getAndSet(false)) last = Claim.NONE;
            List<InetAddress> current = ipAddresses(listed);
            if (current.isEmpty()) return; // not signed in
            List<InetAddress> observed = new ArrayList<>(current);
            observed.removeAll(last.accepted());
            List<InetAddress> wanted = missing(listening.get(), tracker.usesProxy() ? List.of() : observed);
            boolean isRetryDue =
                    !last.accepted().equals(wanted) && clock.nanos() - last.nanos() >= RETRY_INTERVAL.toNanos();
            if (wanted.equals(last.offered()) && current.containsAll(last.accepted()) && !isRetryDue) return;
            listed = claim(wanted).addresses();
            last = new Claim(
                    wanted,
                    wanted.stream().filter(ipAddresses(listed)::contains).toList(),
                    clock.nanos());
        } catch (TrackerException e) {
            log.debug("Cannot advertise this machine's addresses: {}", e.getMessage());
        } finally {
            checking.unlock();
        }
    }

    /** The local addresses of each IP version for which the tracker has observed no routable address. */
    private static List<InetAddress> missing(List<InetAddress> local, List<InetAddress> observed) {
        return Stream.of(Inet4Address.class, Inet6Address.class)
                .filter(version ->
                        observed.stream().filter(MachineAddresses::isRoutable).noneMatch(version::isInstance))
                .flatMap(version -> local.stream().filter(version::isInstance).limit(MAX_PER_IP_VERSION))
                .toList();
    }

    private PeerInfo claim(List<InetAddress> addresses) throws TrackerException {
        List<String> hosts = addresses.stream()
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .toList();
        return tracker.setExtraAddresses(self, hosts);
    }

    private static List<InetAddress> ipAddresses(List<PeerEndpoint> endpoints) {
        return endpoints.stream()
                .flatMap(endpoint -> endpoint.ipAddress().stream())
                .toList();
    }
}
