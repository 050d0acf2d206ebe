package dev.fileswarm.agent.base.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A lock for each key. It belongs to no thread, and is not reentrant. Thread-safe. */
@NullMarked
public final class KeyedLock<K> {
    @GuardedBy("this")
    private final Set<K> held = new HashSet<>();

    /** Releases the lock. Close it once. */
    public interface Held extends AutoCloseable {
        @Override
        void close();
    }

    public synchronized Held acquire(K key) throws InterruptedException {
        while (!held.add(key)) wait();
        return () -> release(key);
    }

    public synchronized boolean isHeld(K key) {
        return held.contains(key);
    }

    private synchronized void release(K key) {
        held.remove(key);
        notifyAll();
    }
}
