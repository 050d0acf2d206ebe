package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Backoff;
import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * How many links are served at once. Few: where a line is shared by fifty, a chunk takes fifty times as long to be whole at the other
 * side, and nobody can pass it on before. Others are told to ask again. So many more as make the line bring more: for a time one number is
 * tried, and kept where that is worth it, as receivers may be slower than this line by any factor.
 *
 * <p>Who is served gives way after a while if others ask. Pure and not thread-safe.
 */
final class UploadSlots {
    /** Enough to fill a line towards receivers like this peer, one of which may pause. */
    static final int FEW = 8;

    /**
     * With no more links than this, all are served. Whoever is refused has few others to ask then, and too few wait to take a slot as
     * it gets free, so that lines stand idle.
     */
    static final int SMALL_SWARM = 20;

    private static final long TURN_NANOS = 3_000_000_000L;
    private static final long TRIAL_NANOS = 500_000_000L;
    private static final Backoff RESTS = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(30));
    private static final double STEP = 1.5;
    /** What half as many links more have to bring, and what is given up for a third fewer. */
    private static final double WORTH = 1.15;

    private static final double LOSS = 0.95;

    private final int max;
    private final IntSupplier links;
    private final BusyPause busyPause;
    private int size;
    private int taken;

    private long sinceNanos; // of the present measurement
    private long sentBytes;
    private boolean hasRefused;
    private long lastRefusalNanos;

    private int sizeBefore; // 0 while nothing is tried
    private double rateBefore;
    private boolean isTryingFewer;
    private int rests;
    private long nextTrialNanos;

    /**
     * @param links how many this peer has
     * @param busyPause is told who is served and who is not
     */
    UploadSlots(int max, IntSupplier links, BusyPause busyPause, long nowNanos) {
        this.max = max;
        this.links = links;
        this.busyPause = busyPause;
        this.size = Math.min(FEW, max);
        this.sinceNanos = nowNanos;
        this.nextTrialNanos = nowNanos;
        this.lastRefusalNanos = nowNanos - TURN_NANOS;
    }

    /** How many may be served now. */
    int size() {
        return links.getAsInt() <= SMALL_SWARM ? max : size;
    }

    /** @return whether one more link may be served */
    boolean enter(long nowNanos) {
        measure(nowNanos);
        if (taken >= size()) {
            hasRefused = true;
            lastRefusalNanos = nowNanos;
            busyPause.refused(nowNanos);
            return false;
        }
        taken++;
        busyPause.served(nowNanos);
        return true;
    }

    void leave() {
        taken--;
    }

    /** Whether a link that is served since then may ask for more: it has to make room if others want to be served. */
    boolean mayGoOn(long sinceNanos, long nowNanos) {
        return nowNanos - sinceNanos < TURN_NANOS || nowNanos - lastRefusalNanos > TRIAL_NANOS;
    }

    void sent(long bytes, long nowNanos) {
        sentBytes += bytes;
        measure(nowNanos);
    }

    private void measure(long nowNanos) {
        long tookNanos = nowNanos - sinceNanos;
        if (tookNanos < TRIAL_NANOS) return;
        double rate = sentBytes / (tookNanos / 1e9);
        boolean wasFull = hasRefused && tookNanos < 2 * TRIAL_NANOS;
        sinceNanos = nowNanos;
        sentBytes = 0;
        hasRefused = false;
        if (sizeBefore > 0) judge(rate, wasFull, nowNanos);
        else if (wasFull && nowNanos - nextTrialNanos >= 0) tryAnother(rate);
    }

    private void tryAnother(double rate) {
        if (size == FEW) isTryingFewer = false;
        int next = isTryingFewer ? Math.max(FEW, (int) (size / STEP)) : Math.min(max, (int) Math.ceil(size * STEP));
        if (next == size) return;
        sizeBefore = size;
        rateBefore = rate;
        size = next;
    }

    private void judge(double rate, boolean wasFull, long nowNanos) {
        boolean isBetter = isTryingFewer ? rate >= LOSS * rateBefore : rate >= WORTH * rateBefore;
        if (isBetter) {
            rests = 0;
            sizeBefore = 0;
            if (wasFull) tryAnother(rate);
            return;
        }
        size = sizeBefore;
        sizeBefore = 0;
        isTryingFewer = !isTryingFewer;
        nextTrialNanos = nowNanos + RESTS.ceiling(rests++).toNanos();
    }
}
