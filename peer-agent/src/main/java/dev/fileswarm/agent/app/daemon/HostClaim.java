package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the host of the settings among the addresses that the tracker lists of this peer. The tracker lists it once it has
 * found the peer there, and until the peer signs in again.
 */
final class HostClaim implements PresenceListener {
    private static final Logger log = LoggerFactory.getLogger(HostClaim.class);

    /** How often to look: a command may have signed in, and a router that did not forward may do so now. */
    static final Duration PERIOD = Duration.ofMinutes(5);

    private final PeerName self;
    private final Optional<String> host;
    private final TrackerClient tracker;

    /** Told once, until it is listed. Guarded by this. */
    private boolean isFailureTold;

    HostClaim(AgentSettings settings, TrackerClient tracker) {
        this.self = settings.name();
        this.host = settings.host();
        this.tracker = tracker;
    }

    @Override
    public void settled() {
        check();
    }

    /** Does not wait for the tracker, which takes seconds where nothing answers at the host. */
    void check() {
        host.ifPresent(claimed -> Thread.ofVirtual().name("host claim").start(() -> claim(claimed)));
    }

    private synchronized void claim(String claimed) {
        try {
            if (!isListed(claimed)) tracker.update(self, null, null, claimed);
            isFailureTold = false;
        } catch (TrackerException e) {
            if (!isFailureTold) log.warn("Cannot advertise the host {}: {}", claimed, e.getMessage());
            isFailureTold = true;
        }
    }

    private boolean isListed(String claimed) throws TrackerException {
        return tracker.peer(self).addresses().stream()
                .anyMatch(address -> address.host().equals(claimed));
    }
}
