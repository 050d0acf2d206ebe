package dev.fileswarm.agent.peer.transfer;

import java.time.Duration;

/**
 * After which time a peer that was told BUSY may ask again. Nothing stands idle while somebody asks for each slot that gets free; all who
 * ask besides do so for nothing, and in a swarm of hundreds they were most of all requests. So the pause grows while more than two are
 * refused for each that is served, and shrinks again when there are fewer than one.
 *
 * <p>Pure and not thread-safe.
 */
final class BusyPause {
    static final long STEP_NANOS = 500_000_000L;
    /** Longer than this many of the least pause, and a peer that is free again would wait for those who could use it. */
    static final int MOST = 4;

    private static final double GROWTH = 1.3;
    private static final int MANY_REFUSED = 2;
    /** Chance alone refuses some in a step. */
    private static final int SOME_REFUSED = 4;

    private final double leastMillis;
    private double millis;
    private int served;
    private int refused;
    private long stepNanos;

    BusyPause(Duration least, long nowNanos) {
        this.leastMillis = least.toMillis();
        this.millis = leastMillis;
        this.stepNanos = nowNanos;
    }

    int millis() {
        return (int) millis;
    }

    /** Hashes are told a few at a time, and soon: only blocks are waited for longer where many want them. */
    int millis(ServeJob refused) {
        return refused instanceof ServeJob.OfHashes ? (int) leastMillis : millis();
    }

    /** Somebody got a slot. */
    void served(long nowNanos) {
        served++;
        passTo(nowNanos);
    }

    /** Somebody wanted a slot, and there was none. */
    void refused(long nowNanos) {
        refused++;
        passTo(nowNanos);
    }

    private void passTo(long nowNanos) {
        long tookNanos = nowNanos - stepNanos;
        if (tookNanos < STEP_NANOS) return;
        if (tookNanos >= MOST * STEP_NANOS) millis = leastMillis; // hardly anybody asks any more
        else if (refused > MANY_REFUSED * served + SOME_REFUSED) millis = Math.min(MOST * leastMillis, GROWTH * millis);
        else if (refused < served) millis = Math.max(leastMillis, millis / GROWTH);
        stepNanos = nowNanos;
        served = 0;
        refused = 0;
    }
}
