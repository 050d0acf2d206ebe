package dev.fileswarm.tracker.problem;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds what all bodies together take while they come in and are worked on: each is held whole in memory. */
final class BodyRoom {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final long maxBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    BodyRoom(long maxBytes) {
        // Reading one long text takes up to six times its size. The largest body must still fit.
        long affordableBytes = Math.max(
                BoundedBody.MAX_ANNOUNCEMENT_BYTES, Runtime.getRuntime().maxMemory() / 16);
        this.maxBytes = Math.min(maxBytes, affordableBytes);
    }

    /** Throws {@code too-many} where there is not as much left; then nothing is taken. */
    void take(long bytes) {
        if (takenBytes.addAndGet(bytes) <= maxBytes) return;
        giveBack(bytes);
        throw ProblemException.tooMany(
                "The tracker is busy with other large requests. Try again in " + RETRY.toSeconds() + " s.", RETRY);
    }

    void giveBack(long bytes) {
        takenBytes.addAndGet(-bytes);
    }
}
