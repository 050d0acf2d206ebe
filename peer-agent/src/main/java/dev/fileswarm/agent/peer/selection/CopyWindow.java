package dev.fileswarm.agent.peer.selection;

/**
 * How many first copies a holder lets be fetched at once: as many as leave it while one is under way, and a few more, so that its
 * line is never idle. Were there more, all would share the line and be whole late, together, and nobody could pass anything on
 * meanwhile.
 *
 * <p>Pure and not thread-safe.
 */
final class CopyWindow {
    private static final int FIRST = 4;
    private static final double QUEUE_SECONDS = 0.1;
    /** Who does not ask for what was suggested, whatever for, keeps nobody else from it for longer. */
    private static final long UNASKED_NANOS = 150_000_000L;

    private static final long UNMEASURED_NANOS = 1_000_000_000L;
    private static final int LATE_TIMES = 3;
    private static final double RATE_MEMORY_SECONDS = 1;

    private RateMeter rate;
    private long usualNanos;
    private long leastNanos = Long.MAX_VALUE;

    /** One is held by whom it was for, and told, so long after it was suggested. */
    void came(long tookNanos, long nowNanos) {
        if (rate == null) rate = new RateMeter(RATE_MEMORY_SECONDS, nowNanos - tookNanos);
        rate.add(1, nowNanos);
        usualNanos = usualNanos == 0 ? tookNanos : (7 * usualNanos + tookNanos) / 8;
        leastNanos = Math.min(leastNanos, tookNanos);
    }

    /**
     * Whether the holder's line is likely to be needed still for what was suggested then. It may be that all of it was sent, and that
     * the rest of the chunk is awaited from another who never gives it.
     */
    boolean isUnderWay(long sinceNanos, boolean isAsked, long nowNanos) {
        long limitNanos = usualNanos == 0 ? UNMEASURED_NANOS : LATE_TIMES * usualNanos;
        return nowNanos - sinceNanos < (isAsked ? limitNanos : Math.min(limitNanos, UNASKED_NANOS));
    }

    int size(long nowNanos) {
        if (rate == null) return FIRST;
        rate.passTo(nowNanos);
        return FIRST + (int) (rate.perSecond() * (leastNanos / 1e9 + QUEUE_SECONDS));
    }
}
