package dev.fileswarm.agent.swarm.download.engine;

/**
 * When the tracker is asked for sources: often in a young swarm, rarely where nobody new is found or no place is left for them, and
 * more rarely still where a download waits for somebody who may be away for weeks.
 */
final class FindPause {
    private static final int ENOUGH_LINKED = 4;
    /** Who has so many links and hears of nobody new knows the swarm; whoever joins it later calls. */
    private static final int SETTLED_LINKED = 8;

    private static final int MANY_LINKED = 20;
    private static final long SECOND = 1_000_000_000L;
    /** A fresh file's swarm grows by the tenth of a second: whoever comes first knows of nobody but its holder. */
    private static final long FIRST_NANOS = SECOND / 4;

    private static final long NANOS = 3 * SECOND;
    private static final long WITH_MANY_NANOS = 2 * SECOND;
    private static final long SETTLED_NANOS = 4 * SECOND;
    private static final long WITH_ENOUGH_NANOS = 15 * SECOND;

    /** So long nobody new was found, and nobody came or went. */
    private static final long QUIET_NANOS = 300 * SECOND;
    /** The tracker names whoever asked within 30 s, so two who wait still find each other. */
    private static final long WHILE_QUIET_NANOS = 25 * SECOND;

    /** How long a linked owner has to deliver a small download. */
    private static final long POSTPONED_NANOS = SECOND / 2;

    private boolean isPostponed;
    private boolean isAsking;
    private boolean isSettled;
    private long nextNanos;
    private long pauseNanos = FIRST_NANOS;
    private int lastLinked;
    private long lastChangeNanos;

    FindPause(long nowNanos) {
        this.nextNanos = nowNanos;
        this.lastChangeNanos = nowNanos;
    }

    /** Delays the first query. */
    void postpone(long nowNanos) {
        isPostponed = true;
        nextNanos = nowNanos + POSTPONED_NANOS;
    }

    boolean isPostponed() {
        return isPostponed;
    }

    void endPostponement(long nowNanos) {
        if (isPostponed) nextNanos = nowNanos;
    }

    /** Whether to ask now; if so, that counts as done. */
    boolean ask(long nowNanos) {
        if (isAsking || nextNanos - nowNanos > 0) return false;
        isAsking = true;
        isPostponed = false;
        return true;
    }

    /**
     * The tracker answered, or did not. While answers bring somebody new, a swarm is growing: whoever stopped asking would know its
     * first members alone, who may be few, or of no use.
     */
    void answered(int linked, boolean isNews, long nowNanos) {
        isAsking = false;
        if (isNews || linked != lastLinked) lastChangeNanos = nowNanos;
        lastLinked = linked;
        isSettled = !isNews && linked >= SETTLED_LINKED;
        if (isSettled) pauseNanos = Math.max(pauseNanos, SETTLED_NANOS);
        long longestNanos = longestNanos(linked, nowNanos);
        long leastNanos = linked >= MANY_LINKED ? WITH_MANY_NANOS : 0;
        if (linked >= Sources.MAX_LINKED) leastNanos = longestNanos;
        nextNanos = nowNanos + Math.min(longestNanos, Math.max(leastNanos, pauseNanos));
        if (!isNews) pauseNanos = Math.min(longestNanos, 2 * pauseNanos);
    }

    private long longestNanos(int linked, long nowNanos) {
        if (linked >= ENOUGH_LINKED) return WITH_ENOUGH_NANOS;
        return nowNanos - lastChangeNanos >= QUIET_NANOS ? WHILE_QUIET_NANOS : NANOS;
    }

    /** The first chunk is here. Those who began when this did are likely to hold something now, too. */
    void holdsFirst(long nowNanos) {
        if (isSettled) return;
        lastChangeNanos = nowNanos;
        pauseNanos = FIRST_NANOS;
        within(FIRST_NANOS, nowNanos);
    }

    void soon(long nowNanos) {
        within(SECOND, nowNanos);
    }

    private void within(long nanos, long nowNanos) {
        if (nextNanos - nowNanos > nanos) nextNanos = nowNanos + nanos;
    }
}
