package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.Dialer;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.transport.LinkHandler;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Detects another agent that runs from a copy of this home, as on a cloned virtual machine. The two share a name and a key, and
 * replace each other's ports and offers at the tracker.
 *
 * <p>The agent that starts second finds its own key at the address that its sign-in replaced. The first notices the other's
 * announcements at its next heartbeat. Thread-safe.
 */
@NullMarked
public final class DuplicateIdentity implements PresenceListener {
    /** Why a duplicate identity is a problem. */
    public static final String CAUSE =
            "this home was copied, and the two agents replace each other's offers and address";

    /** Two running agents notice each other at every heartbeat, so one that was quiet for this long has stopped. */
    private static final Duration EXPIRY = Duration.ofSeconds(25);

    private static final Duration PROBE_WAIT = Duration.ofSeconds(2);

    private final PeerName self;
    private final PeerKey key;
    private final Dialer dialer;
    private final Clock clock;

    /** Counts incoming connections with this agent's key, by which a probe recognizes that it has reached this agent. */
    private final Semaphore ownConnections = new Semaphore(0);

    private volatile OptionalLong seenNanos = OptionalLong.empty();
    private volatile List<Thread> probes = List.of();

    DuplicateIdentity(PeerName self, PeerKey key, Dialer dialer, Clock clock) {
        this.self = self;
        this.key = key;
        this.dialer = dialer;
        this.clock = clock;
    }

    /** What is wrong. */
    public static String problem(String name) {
        return "another agent is running as " + name + " with the same key";
    }

    /** What to do about it. */
    public static String cure(String name) {
        return "on the copy, stop the agent, delete the home and join under a name other than " + name;
    }

    /** All of it in one line. */
    public static String warning(String name) {
        return problem(name) + ": " + CAUSE + "; " + cure(name);
    }

    /** Whether the other agent was seen recently. */
    boolean isDetected() {
        OptionalLong seen = seenNanos;
        return seen.isPresent() && clock.nanos() - seen.getAsLong() < EXPIRY.toNanos();
    }

    /** Returns the warning if there is a duplicate, after briefly waiting for probes in flight. */
    Optional<String> awaitWarning() throws InterruptedException {
        long deadlineNanos = clock.nanos() + PROBE_WAIT.toNanos();
        for (Thread probe : probes) {
            if (!isDetected()) probe.join(Duration.ofNanos(deadlineNanos - clock.nanos()));
        }
        return isDetected() ? Optional.of(warning(self.value())) : Optional.empty();
    }

    /** Wraps the handler of incoming links. */
    LinkHandler watching(LinkHandler handler) {
        return link -> {
            if (link.remoteKey().equals(key)) ownConnections.release();
            handler.accepted(link);
        };
    }

    @Override
    public void signedIn(Session session) {
        ownConnections.drainPermits();
        probes = session.replacedAddresses().stream()
                .filter(replaced -> !session.peer().addresses().contains(replaced))
                .flatMap(replaced -> replaced.dialable().stream())
                .map(address -> Thread.ofVirtual().name("identity probe").start(() -> probe(address)))
                .toList();
    }

    @Override
    public void sharedIdentity() {
        seenNanos = OptionalLong.of(clock.nanos());
    }

    private void probe(PeerAddress address) {
        try (Link link = dialer.dial(address)) {
            if (link.remoteKey().equals(key) && !ownConnections.tryAcquire(1, TimeUnit.SECONDS)) sharedIdentity();
        } catch (IOException e) {
            // the listing was left behind by an agent that crashed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
