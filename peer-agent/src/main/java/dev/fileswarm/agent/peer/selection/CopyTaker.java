package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One who fetches from a holder that leads: what it holds, which first copies it is to get, and what it was told of them. */
final class CopyTaker {
    static final Comparator<CopyTaker> HUNGRIEST_FIRST =
            Comparator.<CopyTaker>comparingInt(taker -> taker.open.size()).thenComparingLong(taker -> taker.lastTurn);

    /** Fewer than a SUGGEST may name. */
    private static final int MAX_TOLD = 200;

    private static final int FIRST_WINDOW = 2;
    private static final int MAX_WINDOW = 64;
    private static final double AHEAD_SECONDS = 0.5;
    private static final double RATE_MEMORY_SECONDS = 2;
    private static final long LATE_NANOS = 3_000_000_000L;
    private static final int LATE_TIMES = 4;

    /** Who hears nothing for two seconds takes itself for free. */
    private static final long REMIND_NANOS = 500_000_000L;

    /** A chunk that was suggested to it, or that it asked for, and that it does not hold yet. */
    static final class Open {
        final long sinceNanos;
        boolean isAsked;

        private Open(long nowNanos) {
            this.sinceNanos = nowNanos;
        }
    }

    final ChunkSet held;
    final Map<Integer, Open> open = new LinkedHashMap<>();
    private final List<Integer> untold = new ArrayList<>();
    private final RateMeter chunkRate;
    private int window = FIRST_WINDOW;
    private long usualNanos;
    private boolean isFree = true;
    private long toldNanos;
    private long lastTurn;
    private long askedNanos;
    private boolean isReleased;
    private final BitSet askedChunks = new BitSet();

    CopyTaker(int chunkCount, long nowNanos) {
        this.askedNanos = nowNanos;
        this.held = ChunkSet.none(chunkCount);
        this.chunkRate = new RateMeter(RATE_MEMORY_SECONDS, nowNanos);
    }

    boolean isHungry() {
        return open.size() < window;
    }

    /**
     * How many of its open chunks the holder's line is needed for now. Who was the first to come has asked for whatever it liked, of
     * several peers at once: it does not get all of that at a time, and keeps nobody waiting until it has.
     */
    int underWay(CopyWindow copyWindow, long nowNanos) {
        int count = 0;
        for (Open each : open.values()) {
            if (copyWindow.isUnderWay(each.sinceNanos, each.isAsked, nowNanos)) count++;
        }
        return Math.min(count, window);
    }

    /** @param turn rises with each suggestion to anybody */
    void suggest(int chunk, long turn, long nowNanos) {
        open.put(chunk, new Open(nowNanos));
        untold.add(chunk);
        lastTurn = turn;
    }

    /** @return whether nobody had suggested it: it takes itself for free */
    boolean asked(int chunk, long nowNanos) {
        askedNanos = nowNanos;
        askedChunks.set(chunk);
        boolean isOwnWish = !open.containsKey(chunk);
        if (isOwnWish) isFree = true;
        open.computeIfAbsent(chunk, _ -> new Open(nowNanos)).isAsked = true;
        return isOwnWish;
    }

    /** It holds the chunk, which was open. @return how long that took */
    long came(int chunk, long nowNanos) {
        long tookNanos = nowNanos - open.remove(chunk).sinceNanos;
        usualNanos = usualNanos == 0 ? tookNanos : (3 * usualNanos + tookNanos) / 4;
        chunkRate.add(1, nowNanos);
        int wanted = FIRST_WINDOW + (int) (chunkRate.perSecond() * AHEAD_SECONDS);
        window = Math.min(MAX_WINDOW, Math.min(window + 1, wanted));
        return tookNanos;
    }

    /** Takes back what does not come in time. */
    List<Integer> takeLate(long nowNanos) {
        long limitNanos = Math.max(LATE_NANOS, LATE_TIMES * usualNanos);
        List<Integer> late = new ArrayList<>();
        open.forEach((chunk, each) -> {
            if (nowNanos - each.sinceNanos >= limitNanos) late.add(chunk);
        });
        if (!late.isEmpty()) window = 1;
        late.forEach(open::remove);
        return late;
    }

    /** Whether there is something to tell it: what to ask for, or that it shall wait. */
    boolean isToBeTold(long nowNanos) {
        return !untold.isEmpty() || isFree || open.isEmpty() && isReminderDue(nowNanos);
    }

    boolean isReminderDue(long nowNanos) {
        return nowNanos - toldNanos >= REMIND_NANOS;
    }

    boolean hasAskedFor(int chunk) {
        return askedChunks.get(chunk);
    }

    /** A follower that ignores its suggestions wants only some files, and is led no longer. Returns the chunks that it gives up. */
    List<Integer> releaseIfUninterested(long nowNanos) {
        boolean ignoresOne =
                open.values().stream().anyMatch(each -> !each.isAsked && nowNanos - each.sinceNanos >= LATE_NANOS);
        if (!ignoresOne || nowNanos - askedNanos < LATE_NANOS) return List.of();
        isReleased = true;
        List<Integer> chunks = List.copyOf(open.keySet());
        open.clear();
        return chunks;
    }

    boolean isReleased() {
        return isReleased;
    }

    /** What to suggest to it now. Who asked for what it liked until now goes on with that. */
    List<ChunkIndex> tell(long nowNanos) {
        Collection<Integer> chunks = isFree ? open.keySet() : untold;
        List<ChunkIndex> told =
                chunks.stream().limit(MAX_TOLD).map(ChunkIndex::new).toList();
        untold.clear();
        isFree = false;
        toldNanos = nowNanos;
        return told;
    }

    /** @return whether it was not free until now */
    boolean setFree() {
        boolean wasLed = !isFree;
        isFree = true;
        return wasLed;
    }
}
