package dev.fileswarm.agent.content.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a stream of large writes bypasses the page cache. Direct writes save processor time, but the next reader has to wait for
 * the disk. So they start only where the page cache slows the stream down and no reader shows up, and they end if they are slower.
 *
 * <pre>
 *   WARMING  -> SAMPLING   one window has been written; it includes the start of the transfer, and is not timed
 *   SAMPLING -> DIRECT     a window has spent a large share of its time in the page cache
 *   DIRECT   -> CACHED     the stream has fallen behind the rate of that window
 *   any      -> WARMING    the data is read, unless the state is CACHED
 *   any      -> CACHED     the caller says so; the end
 * </pre>
 *
 * <p>Does no I/O, and takes the time as an argument. Thread-safe.
 */
@NullMarked
final class DirectTrial {
    static final long WINDOW_BYTES = 128 << 20;

    /** Below this share of the time, the network or the source is the limit, and the page cache costs no time. */
    private static final double MIN_CACHE_SHARE = 0.25;

    private static final long MAX_LAG_NANOS = Duration.ofMillis(250).toNanos();

    /** What direct writes have gained excuses a pause up to this long. */
    private static final long MAX_LEAD_NANOS = Duration.ofSeconds(1).toNanos();

    private enum State {
        WARMING,
        SAMPLING,
        DIRECT,
        CACHED
    }

    private final long windowBytes;

    @GuardedBy("this")
    private State state = State.WARMING;

    @GuardedBy("this")
    private long writtenBytes;

    @GuardedBy("this")
    private long inCacheNanos;

    @GuardedBy("this")
    private long windowStartNanos;

    @GuardedBy("this")
    private double cachedNanosPerByte;

    /** When the page cache would have taken the bytes that have been written directly. */
    @GuardedBy("this")
    private long dueNanos;

    DirectTrial(long windowBytes) {
        this.windowBytes = windowBytes;
    }

    synchronized boolean isDirect() {
        return state == State.DIRECT;
    }

    /** @param cacheNanos how long the page cache took for these bytes; 0 for a direct write */
    synchronized void wrote(int lengthBytes, long cacheNanos, long nowNanos) {
        switch (state) {
            case WARMING, SAMPLING -> {
                writtenBytes += lengthBytes;
                inCacheNanos += cacheNanos;
                if (writtenBytes >= windowBytes) endWindow(nowNanos);
            }
            case DIRECT -> {
                long leadNanos = dueNanos + (long) (lengthBytes * cachedNanosPerByte) - nowNanos;
                dueNanos = nowNanos + Math.min(leadNanos, MAX_LEAD_NANOS);
                if (leadNanos < -MAX_LAG_NANOS) state = State.CACHED;
            }
            case CACHED -> {}
        }
    }

    @GuardedBy("this")
    private void endWindow(long nowNanos) {
        long windowNanos = nowNanos - windowStartNanos;
        boolean isCacheSlow = state == State.SAMPLING && inCacheNanos >= MIN_CACHE_SHARE * windowNanos;
        state = isCacheSlow ? State.DIRECT : State.SAMPLING;
        cachedNanosPerByte = (double) windowNanos / writtenBytes;
        dueNanos = nowNanos;
        windowStartNanos = nowNanos;
        writtenBytes = 0;
        inCacheNanos = 0;
    }

    /** A machine that forwards its data reads all the time, and so never completes a trial. */
    synchronized void read() {
        if (state == State.CACHED) return;
        state = State.WARMING;
        writtenBytes = 0;
    }

    synchronized void keepCached() {
        state = State.CACHED;
    }
}
