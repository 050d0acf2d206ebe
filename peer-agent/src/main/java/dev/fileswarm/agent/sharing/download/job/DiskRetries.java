package dev.fileswarm.agent.sharing.download.job;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** When a download whose disk failed is tried again: at once where that is back, then later and later, as it may fail for good. Thread-safe. */
final class DiskRetries {
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LONGEST_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Map<Path, Retry> last = new HashMap<>(); // by target; guarded by this

    private record Retry(long atNanos, long pauseNanos) {}

    /** Whether to try one now; if so, that counts as done. */
    synchronized boolean isDue(Path target, long nowNanos) {
        last.values()
                .removeIf(retry -> nowNanos - retry.atNanos > 2 * LONGEST_NANOS); // what fails now is something else
        Retry before = last.get(target);
        if (before != null && nowNanos - before.atNanos < before.pauseNanos) return false;
        long pauseNanos = before == null ? FIRST_NANOS : Math.min(LONGEST_NANOS, 2 * before.pauseNanos);
        last.put(target, new Retry(nowNanos, pauseNanos));
        return true;
    }
}
