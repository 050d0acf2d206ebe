package dev.fileswarm.agent.peer.transport;

/**
 * A bound on how fast bytes are asked for, such that all that comes stays within it: what was booked has had its time before it
 * comes, and what comes besides (headers, hashes, news, repeats) has it afterwards.
 *
 * <p>Pure: the time is an argument. Not thread-safe.
 */
final class AskLimit {
    private final RateLimit limit = new RateLimit();
    private long expectedBytes; // booked, and not come yet

    /** Another bound voids what was booked. */
    void bytesPerSecond(long rate) {
        if (rate != limit.bytesPerSecond()) expectedBytes = 0;
        limit.bytesPerSecond(rate);
    }

    /** @return from when on these bytes may be asked for: when they have had their time, since they will come in one burst */
    long book(long bytes, long nowNanos) {
        expectedBytes += bytes;
        limit.reserve(bytes, nowNanos);
        return limit.reserve(0, nowNanos);
    }

    /** So many of the booked bytes will not come: their time is free for others. */
    void unbook(long bytes) {
        limit.release(takeExpected(bytes));
    }

    void came(long bytes, long nowNanos) {
        long unbookedBytes = bytes - takeExpected(bytes);
        if (unbookedBytes > 0) limit.reserve(unbookedBytes, nowNanos);
    }

    /** As {@link #came}, but what was not booked of them delays nothing. */
    void cameFreely(long bytes) {
        takeExpected(bytes);
    }

    private long takeExpected(long bytes) {
        long taken = Math.min(bytes, expectedBytes);
        expectedBytes -= taken;
        return taken;
    }
}
