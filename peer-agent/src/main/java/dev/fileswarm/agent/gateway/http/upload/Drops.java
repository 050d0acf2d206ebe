package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The upload links of a running gateway, and their housekeeping. Thread-safe. */
public final class Drops implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Drops.class);

    /** The files that arrive within this time share one notice. */
    private static final Duration NOTICE_DELAY = Duration.ofSeconds(3);

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    private final GuestLinkStore links;
    private final UploadHost host;
    private final Map<String, Drop> byId = new ConcurrentHashMap<>();
    private final Timers timers = Timers.start("uploads");
    private final AtomicBoolean isTidyDue = new AtomicBoolean();

    public Drops(GuestLinkStore links, UploadHost host) {
        this.links = links;
        this.host = host;
        timers.after(Duration.ZERO, this::tidy);
        timers.every(SWEEP_INTERVAL, this::tidy);
    }

    synchronized Drop of(GuestLinkRecord link) throws IOException {
        Drop drop = byId.get(link.id());
        if (drop == null) {
            drop = new Drop(link, links, host, InstantSource.system());
            byId.put(link.id(), drop);
        }
        return drop;
    }

    void tidySoon() {
        if (!isTidyDue.getAndSet(true)) timers.after(NOTICE_DELAY, this::tidy);
    }

    /** Reports the files that have arrived, and deletes the unfinished ones that cannot be resumed. */
    public void tidy() {
        isTidyDue.set(false);
        byId.values().forEach(Drop::tellArrivals);
        byId.keySet().removeIf(id -> links.find(id).isEmpty());
        for (GuestLinkRecord link : links.drops()) {
            try {
                of(link).sweep();
            } catch (Refusal | IOException e) {
                log.info("cannot clean {}: {}", link.partsFolder(), e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        timers.close();
        byId.values().forEach(Drop::tellArrivals);
    }
}
