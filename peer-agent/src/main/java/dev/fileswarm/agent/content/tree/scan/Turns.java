package dev.fileswarm.agent.content.tree.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Items on which threads take turns. A thread that takes one must put it back or drop it. Thread-safe. */
final class Turns<T> {
    @GuardedBy("this")
    private final Deque<T> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private int takenCount;

    /** Counts a new item, whose first turn is the caller's. */
    synchronized void addTaken() {
        takenCount++;
    }

    /** Takes the item that has waited longest, if any. */
    synchronized @Nullable T poll() {
        T item = waiting.poll();
        if (item != null) takenCount++;
        return item;
    }

    /** Waits for an item. Returns null once all are dropped. */
    synchronized @Nullable T await() throws InterruptedIOException {
        try {
            while (waiting.isEmpty() && takenCount > 0) wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("waiting for a turn");
        }
        return poll();
    }

    synchronized void putBack(T item) {
        waiting.add(item);
        dropTaken();
    }

    synchronized void dropTaken() {
        takenCount--;
        notifyAll();
    }
}
