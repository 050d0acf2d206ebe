package dev.fileswarm.agent.download.ondemand;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Opens each value at its first use, and closes it after an idle timeout. Thread-safe. */
final class Lingering<K, V> {
    private static final long IDLE_NANOS = Duration.ofSeconds(30).toNanos();

    /** Keeps a value open. */
    record Lease<V>(V value, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    private static final class Entry<V> {
        final V value;
        int users;
        long usedNanos;

        Entry(V value) {
            this.value = value;
        }
    }

    private final Consumer<V> closer;

    @GuardedBy("this")
    private final Map<K, Entry<V>> entries = new HashMap<>();

    Lingering(Consumer<V> closer) {
        this.closer = closer;
    }

    /** The opener runs under this object's lock, and must not wait. */
    synchronized Lease<V> use(K key, Supplier<V> opener) {
        Entry<V> entry = entries.computeIfAbsent(key, _ -> new Entry<>(opener.get()));
        entry.users++;
        return new Lease<>(entry.value, () -> release(entry));
    }

    private synchronized void release(Entry<V> entry) {
        entry.users--;
        entry.usedNanos = System.nanoTime();
    }

    void closeIdle() {
        take(entry -> entry.users == 0 && System.nanoTime() - entry.usedNanos > IDLE_NANOS)
                .forEach(closer);
    }

    /** Closes the values that have no user now, and returns them. */
    List<V> closeUnused() {
        List<V> unused = take(entry -> entry.users == 0);
        unused.forEach(closer);
        return unused;
    }

    void closeAll() {
        take(_ -> true).forEach(closer);
    }

    private synchronized List<V> take(Predicate<Entry<V>> isTaken) {
        List<V> taken = new ArrayList<>();
        entries.values().removeIf(entry -> isTaken.test(entry) && taken.add(entry.value));
        return taken;
    }
}
