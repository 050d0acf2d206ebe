package dev.fileswarm.agent.content.hash;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.NullMarked;

/** Sums the bytes that several threads have hashed and reports them to one listener. */
@NullMarked
public final class ProgressCounter {
    private final long totalBytes;
    private final HashProgress listener;

    @GuardedBy("this")
    private long doneBytes;

    public ProgressCounter(long totalBytes, HashProgress listener) {
        this.totalBytes = totalBytes;
        this.listener = listener;
    }

    public long totalBytes() {
        return totalBytes;
    }

    public synchronized void add(long bytes) {
        doneBytes += bytes;
        listener.hashed(doneBytes, totalBytes);
    }
}
