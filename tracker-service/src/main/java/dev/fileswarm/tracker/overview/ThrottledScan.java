package dev.fileswarm.tracker.overview;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of a scan in proportion to its cost. A cheap scan stays current, and a costly one runs for at most
 * a twentieth of the time, however many callers there are.
 */
final class ThrottledScan<T> {
    private static final int LIFETIME_PER_COST = 20;

    private final Supplier<T> scan;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private @Nullable T result;

    @GuardedBy("this")
    private long expiryNanos;

    ThrottledScan(Supplier<T> scan, LongSupplier nanoTime) {
        this.scan = scan;
        this.nanoTime = nanoTime;
    }

    synchronized T get() {
        long startNanos = nanoTime.getAsLong();
        if (result == null || startNanos - expiryNanos >= 0) {
            result = scan.get();
            long endNanos = nanoTime.getAsLong();
            expiryNanos = endNanos + LIFETIME_PER_COST * (endNanos - startNanos);
        }
        return result;
    }
}
