package dev.fileswarm.tracker.peer;

import com.github.benmanes.caffeine.cache.Cache;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.shared.Caches;
import dev.fileswarm.tracker.store.Together;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;

/**
 * One kind of question about peers, with the answers that {@link PeerMemory} says still count.
 *
 * @param <K> what is asked
 * @param <V> what the store answers
 */
public final class Remembered<K, V> {
    private static final int MOST = 100_000;
    /** As many as come with the store's first answer. */
    private static final int AT_A_TIME = 100;

    private static final int MOST_TOGETHER = 200;

    /** What is older is asked about again, a turn or two of {@link #refresh} before it counts no more. */
    private static final long OLD_NANOS = PeerMemory.BELIEVED.minusMillis(1_500).toNanos();

    /**
     * For how long after it was wanted an answer is kept fresh. Whoever is here comes again within that time, and being one of
     * a hundred in three questions costs a fraction of one question alone.
     */
    private static final long WANTED_NANOS = Presence.LEASE.toNanos();

    private final PeerMemory memory;
    private final BiFunction<K, V, PeerName> about;
    private final Predicate<V> lasting;
    private final Function<List<K>, List<V>> question;
    private final Together<K, V> together;
    private final Cache<K, Answer<V>> answers;

    Remembered(
            PeerMemory memory,
            BiFunction<K, V, PeerName> about,
            Predicate<V> lasting,
            Function<List<K>, List<V>> question) {
        this.memory = memory;
        this.answers = Caches.builder()
                .ticker(memory::now)
                .maximumSize(MOST)
                .expireAfterWrite(PeerMemory.BELIEVED)
                .build();
        this.about = about;
        this.lasting = lasting;
        this.question = question;
        this.together = new Together<>(1, MOST_TOGETHER, question);
    }

    private static final class Answer<V> {
        final V value;
        final String about;
        final long askedNanos;
        volatile long wantedNanos;

        Answer(V value, String about, long askedNanos, long wantedNanos) {
            this.value = value;
            this.about = about;
            this.askedNanos = askedNanos;
            this.wantedNanos = wantedNanos;
        }
    }

    /** As the store has it now. */
    public V ask(K key) {
        long askedNanos = memory.now();
        V value = together.ask(key);
        keep(key, value, askedNanos, askedNanos);
        return value;
    }

    /** As the store has it, or had it a moment ago. */
    public V recall(K key) {
        Answer<V> known = known(key);
        return known == null ? ask(key) : known.value;
    }

    /** The same of several, with one question for all that are not remembered. */
    public Map<K, V> recallAll(Collection<K> keys) {
        Map<K, V> found = new HashMap<>();
        List<K> unknown = new ArrayList<>();
        for (K key : keys) {
            Answer<V> known = known(key);
            if (known == null) unknown.add(key);
            else found.put(key, known.value);
        }
        found.putAll(askAll(unknown, key -> memory.now()));
        return found;
    }

    private Answer<V> known(K key) {
        Answer<V> known = answers.getIfPresent(key);
        if (known == null || !memory.isCurrent(known.about, known.askedNanos) || !lasting.test(known.value))
            return null;
        known.wantedNanos = memory.now();
        return known;
    }

    private Map<K, V> askAll(List<K> keys, ToLongFunction<K> wantedNanos) {
        if (keys.isEmpty()) return Map.of();
        long askedNanos = memory.now();
        List<V> values = question.apply(keys);
        Map<K, V> found = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            keep(keys.get(i), values.get(i), askedNanos, wantedNanos.applyAsLong(keys.get(i)));
            found.put(keys.get(i), values.get(i));
        }
        return found;
    }

    private void keep(K key, V value, long askedNanos, long wantedNanos) {
        if (lasting.test(value))
            answers.put(key, new Answer<>(value, about.apply(key, value).lowerCase(), askedNanos, wantedNanos));
        else answers.invalidate(key);
    }

    void refresh() {
        long now = memory.now();
        Map<K, Answer<V>> old = new HashMap<>();
        answers.asMap().forEach((key, answer) -> {
            if (now - answer.askedNanos > OLD_NANOS && now - answer.wantedNanos < WANTED_NANOS) old.put(key, answer);
        });
        old.keySet().stream()
                .gather(Gatherers.windowFixed(AT_A_TIME))
                .forEach(some -> askAll(some, key -> old.get(key).wantedNanos));
    }
}
