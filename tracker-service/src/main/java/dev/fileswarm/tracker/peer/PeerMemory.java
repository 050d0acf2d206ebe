package dev.fileswarm.tracker.peer;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.shared.Caches;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * What the store answered about peers a moment ago, so that a request need not ask again whose token it came with and who
 * that is.
 *
 * <p>An answer counts until its peer has changed. What this tracker changes is told here before whoever asked for it is
 * answered; what the others change comes with the feed, within about a quarter of a second. Where nobody tells, because the
 * tracker that made the change was killed or the feed cannot be read, an answer counts for {@link #BELIEVED}.
 */
@Component
public class PeerMemory {
    static final Duration BELIEVED = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(PeerMemory.class);
    private static final long REFRESHED_EVERY_MILLIS = 500;

    private final List<Remembered<?, ?>> all = new CopyOnWriteArrayList<>();

    /** When each peer changed last, by its lower-case name; what was asked before a change is void, also while it is under way. */
    private final Cache<String, Long> changedNanos;

    private final LongSupplier nanoTime;
    private volatile long missedNanos;

    PeerMemory() {
        this(System::nanoTime);
    }

    PeerMemory(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.changedNanos = Caches.builder()
                .ticker(nanoTime::getAsLong)
                .expireAfterWrite(BELIEVED.multipliedBy(2))
                .build();
        this.missedNanos = nanoTime.getAsLong() - 1;
    }

    /**
     * @param about whose change makes an answer void
     * @param lasting which answers may be given again
     * @param question gives an answer for each, in the same order
     */
    public <K, V> Remembered<K, V> remember(
            BiFunction<K, V, PeerName> about, Predicate<V> lasting, Function<List<K>, List<V>> question) {
        Remembered<K, V> remembered = new Remembered<>(this, about, lasting, question);
        all.add(remembered);
        return remembered;
    }

    /** The store has something else about this peer now: its tokens, itself, blocks against it, or its inbox. */
    public void changed(PeerName name) {
        changedNanos.asMap().merge(name.lowerCase(), now(), (one, other) -> other - one > 0 ? other : one);
    }

    /** Anybody may have changed. */
    public void missed() {
        missedNanos = now();
    }

    boolean isCurrent(String name, long askedNanos) {
        Long changed = changedNanos.getIfPresent(name);
        return askedNanos - missedNanos > 0
                && (changed == null || askedNanos - changed > 0)
                && now() - askedNanos < BELIEVED.toNanos();
    }

    long now() {
        return nanoTime.getAsLong();
    }

    /** One question for many who were asked about of late, before their requests have to wait for it. */
    @Scheduled(fixedDelay = REFRESHED_EVERY_MILLIS)
    void refresh() {
        try {
            all.forEach(Remembered::refresh);
        } catch (RuntimeException e) {
            LOG.debug("The cache of peers could not be refreshed; entries are loaded on demand", e);
        }
    }
}
