package dev.fileswarm.agent.service.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.hash.HashProgress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes hashing progress on as events, at most ten times a second however many files there are. Thread-safe. */
@NullMarked
public final class HashingEvents implements HashProgress {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final String name;
    private final @Nullable String step;
    private final AgentListener listener;

    @GuardedBy("this")
    private long nextNanos = System.nanoTime();

    public HashingEvents(String name, AgentListener listener) {
        this(name, null, listener);
    }

    private HashingEvents(String name, @Nullable String step, AgentListener listener) {
        this.step = step;
        this.name = name;
        this.listener = listener;
    }

    /** Returns a reporter whose events name this step. */
    @Override
    public HashingEvents as(String stepName) {
        return new HashingEvents(name, stepName, listener);
    }

    @Override
    public synchronized void hashed(long doneBytes, long totalBytes) {
        long nowNanos = System.nanoTime();
        if (nowNanos - nextNanos < 0) return;
        nextNanos = nowNanos + INTERVAL_NANOS;
        listener.on(new AgentEvent.Hashing(name, doneBytes, totalBytes, step));
    }
}
