package dev.fileswarm.agent.swarm.download.engine;

import java.util.Random;

/**
 * How many peers a download dials at once, and how soon after one that was full. Where thousands begin to fetch a fresh file, its few
 * holders have no place for nearly all who come, and whoever holds the first chunk is dialled by everybody: ten thousand peers dialled
 * three million times in the first seconds. So those who found somebody full go on with two at a time, and the more links they have, the
 * longer they wait: a place is worth most to those who have none.
 *
 * <p>Pure and not thread-safe.
 */
final class DialPace {
    private static final int AT_ONCE = 8;
    private static final int AT_ONCE_IN_A_CROWD = 2;
    private static final long PAUSE_NANOS_A_LINK = 100_000_000L;
    private static final long MAX_PAUSE_NANOS = 3_000_000_000L;

    private final Random random;
    private boolean isCrowd;
    private long notBeforeNanos;

    DialPace(Random random, long nowNanos) {
        this.random = random;
        this.notBeforeNanos = nowNanos;
    }

    /** How many may be dialled at a time now. */
    int atOnce(long nowNanos) {
        if (nowNanos - notBeforeNanos < 0) return 0;
        return isCrowd ? AT_ONCE_IN_A_CROWD : AT_ONCE;
    }

    /** Somebody who was dialled was full. @param links how many there are with others */
    void full(int links, long nowNanos) {
        isCrowd = true;
        long pauseNanos = Math.min(MAX_PAUSE_NANOS, links * PAUSE_NANOS_A_LINK);
        notBeforeNanos = nowNanos + (long) (pauseNanos * (0.5 + random.nextDouble()));
    }
}
