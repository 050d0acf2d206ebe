package dev.fileswarm.agent.people;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.Ban;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whom the tracker's operator has shut out, and the keys of removed and replaced machines. A credential that is out cannot be taken back, so each peer keeps this list and
 * refuses whoever is on it, also while the tracker is away; heartbeats tell when it has changed.
 *
 * <p>Thread-safe.
 */
public final class BanList {
    private static final Logger log = LoggerFactory.getLogger(BanList.class);
    private static final String PREFIX = "ban/";
    private static final String REVOKED_PREFIX = "revoked/";
    private static final String VERSION = "bans-version";

    private final Catalogue catalogue;
    private final TrackerClient tracker;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private volatile Set<PeerName> banned;
    private volatile Set<String> revoked;
    private volatile long version;
    private volatile Runnable onChange = () -> {};

    public BanList(Catalogue catalogue, TrackerClient tracker) {
        this.catalogue = catalogue;
        this.tracker = tracker;
        Set<PeerName> kept = new HashSet<>();
        catalogue.values(PREFIX).values().forEach(name -> kept.add(new PeerName(name)));
        this.banned = Set.copyOf(kept);
        this.revoked = Set.copyOf(catalogue.values(REVOKED_PREFIX).values());
        this.version = catalogue.value(VERSION).map(Long::parseLong).orElse(0L);
    }

    /** Who is to hear of each change. */
    public void onChange(Runnable newOnChange) {
        onChange = newOnChange;
    }

    public boolean isBanned(PeerName name) {
        return banned.contains(name);
    }

    /** Whether a credential for this name and key no longer counts. */
    public boolean isRevoked(PeerName name, PeerKey key) {
        return revoked.contains(revocation(null, key)) || revoked.contains(revocation(name, key));
    }

    /** Without a name, it covers all names of the key. */
    private static String revocation(@Nullable PeerName name, PeerKey key) {
        return name == null ? key.toString() : key + "/" + name.lowerCase();
    }

    /** The tracker told this version; reads the list anew, on a thread of its own, where that is news. Null is no news. */
    public void told(Long newVersion) {
        if (newVersion == null || newVersion == version) return;
        if (!isReading.compareAndSet(false, true)) return;
        Thread.ofVirtual().name("bans").start(() -> update(newVersion));
    }

    void update(long newVersion) {
        try {
            read(newVersion);
        } catch (TrackerException e) {
            log.info("cannot read the ban list; retrying at the next heartbeat: {}", e.getMessage());
        } catch (IllegalStateException e) { // the agent ends, and its store is closed
            log.debug("stopped reading the ban list: {}", e.getMessage());
        } finally {
            isReading.set(false);
        }
    }

    private void read(long newVersion) throws TrackerException {
        Set<PeerName> listed = new HashSet<>();
        Set<String> keys = new HashSet<>();
        for (Ban ban : Page.all(after -> tracker.bans(after, Page.MAX_LIMIT))) {
            listed.add(ban.name());
            if (ban.key() != null) keys.add(revocation(ban.member(), ban.key()));
        }
        Map<String, String> keep = new TreeMap<>();
        listed.forEach(name -> keep.put(PREFIX + name.lowerCase(), name.value()));
        keys.forEach(key -> keep.put(REVOKED_PREFIX + key, key));
        keep.put(VERSION, Long.toString(newVersion));
        List<String> drop = Stream.concat(
                        banned.stream().map(name -> PREFIX + name.lowerCase()),
                        revoked.stream().map(key -> REVOKED_PREFIX + key))
                .filter(path -> !keep.containsKey(path))
                .toList();
        catalogue.change(keep, drop);
        banned = Set.copyOf(listed);
        revoked = Set.copyOf(keys);
        version = newVersion;
        onChange.run();
    }
}
