package dev.fileswarm.agent.gateway.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.function.Predicate;

/** Reuses the tracker's answers briefly, so that a client with many small requests does not cause as many there. Thread-safe. */
public final class RecentAnswers<K, V> {
    private static final int MAX_ANSWERS = 1_024;
    private static final Duration FRESH = Duration.ofSeconds(1);

    /** While the tracker is unreachable, every attempt delays a client. */
    private static final Duration FALLBACK = Duration.ofSeconds(10);

    /** Asks the tracker. */
    public interface Lookup<K, V> {
        V find(K key) throws AgentException, IOException;
    }

    private record Answer<V>(V value, long expiryNanos) {}

    private final Lookup<K, V> lookup;
    private final Predicate<V> isFallback;

    @GuardedBy("answers")
    private final LinkedHashMap<K, Answer<V>> answers = new LinkedHashMap<>();

    /** The predicate tells which answers were given without the tracker. Failures are never reused. */
    public RecentAnswers(Lookup<K, V> lookup, Predicate<V> isFallback) {
        this.lookup = lookup;
        this.isFallback = isFallback;
    }

    public V get(K key) throws AgentException, IOException {
        return get(key, _ -> false);
    }

    /** Also asks again if there is a sign that a recent answer is outdated. */
    V get(K key, Predicate<V> isOutdated) throws AgentException, IOException {
        Answer<V> known;
        synchronized (answers) {
            known = answers.get(key);
        }
        if (known != null && known.expiryNanos() - System.nanoTime() > 0 && !isOutdated.test(known.value()))
            return known.value();
        V value = lookup.find(key);
        Duration lifetime = isFallback.test(value) ? FALLBACK : FRESH;
        synchronized (answers) {
            answers.putLast(key, new Answer<>(value, System.nanoTime() + lifetime.toNanos()));
            if (answers.size() > MAX_ANSWERS) answers.pollFirstEntry();
        }
        return value;
    }
}
