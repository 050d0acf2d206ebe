package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.HaveMore;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * What one link has yet to be told of what is held here, and when. News goes at once after a silence; while there is more and more of
 * it, it is gathered.
 *
 * <p>A chunk is <em>common</em> where another who fetches has told of it before. In a small swarm everybody has heard that too, and has
 * mostly asked there by now. Such news waits for other news, and much of it is never sent: the other side holds the chunk by then.
 *
 * <p>Not thread-safe: guarded by its connection's lock.
 */
final class News {
    static final long COMMON_NANOS = 500_000_000L;

    /** Who lacks no more than these has to know of every holder at once: it asks a second one for what is late. */
    static final int LAST_CHUNKS = 16;

    /** Chunks to tell of, for each content; null stands for all that is held. */
    private final Map<ContentId, TreeSet<ChunkIndex>> untold = new LinkedHashMap<>();

    /** What the other side has told that it holds: news of that is of no use to it. */
    private final Map<ContentId, ChunkSet> heldByThem = new HashMap<>();

    private long pauseNanos;
    private long nextNanos; // means nothing before anything was told
    private boolean hasTold;
    private boolean isAllCommon; // of what is untold
    private long commonDueNanos; // means something while it is

    void addHeld(ContentId content) {
        untold.put(content, null);
        isAllCommon = false;
    }

    /** @param pauseNanos the least time between two such frames */
    void addHeldMore(ContentId content, List<ChunkIndex> chunks, long pauseNanos) {
        this.pauseNanos = pauseNanos;
        for (ChunkIndex chunk : chunks) {
            if (add(content, chunk)) isAllCommon = false;
        }
    }

    /** Has a common chunk told with other news, or when {@link #COMMON_NANOS} have passed. */
    void addCommon(ContentId content, ChunkIndex chunk, long pauseNanos, long nowNanos) {
        if (!canWait(heldByThem.get(content))) {
            addHeldMore(content, List.of(chunk), pauseNanos);
            return;
        }
        if (untold.isEmpty()) {
            isAllCommon = true;
            commonDueNanos = nowNanos + COMMON_NANOS;
        }
        add(content, chunk);
    }

    /** @param held by the other side; null where that is not known */
    private static boolean canWait(ChunkSet held) {
        return held != null && (held.isComplete() || held.chunkCount() - held.size() > LAST_CHUNKS);
    }

    /** @return whether it is news */
    private boolean add(ContentId content, ChunkIndex chunk) {
        if (isFetchedByThem(content, chunk)) return false;
        if (!untold.containsKey(content)) untold.put(content, new TreeSet<>());
        TreeSet<ChunkIndex> waiting = untold.get(content);
        if (waiting == null) return false;
        waiting.add(chunk);
        if (waiting.size() > HaveMore.MAX_CHUNKS) addHeld(content); // the map is shorter
        return true;
    }

    /**
     * The other side tells all that it holds.
     *
     * @return whether it has lost some of that, and may not have been told that it is held here
     */
    boolean theyHold(ContentId content, ChunkSet held) {
        ChunkSet before = heldByThem.put(content, held.copy());
        dropKnownNews(content);
        return before != null && before.indexes().anyMatch(chunk -> !held.contains(chunk));
    }

    /** The other side tells what it holds in addition. */
    void theyHoldMore(ContentId content, List<ChunkIndex> chunks) {
        ChunkSet held = heldByThem.get(content);
        if (held == null) return;
        chunks.forEach(held::add);
        dropKnownNews(content);
    }

    /** Neither side follows the content any more. */
    void unfollowed(ContentId content) {
        heldByThem.remove(content);
    }

    private void dropKnownNews(ContentId content) {
        TreeSet<ChunkIndex> waiting = untold.get(content);
        if (waiting == null) return;
        waiting.removeIf(chunk -> isFetchedByThem(content, chunk));
        if (waiting.isEmpty()) untold.remove(content);
    }

    /**
     * Whether the other side holds the chunk, but not everything. Who holds everything may lead the others, and then has to know how far
     * each chunk has come.
     */
    boolean isFetchedByThem(ContentId content, ChunkIndex chunk) {
        ChunkSet held = heldByThem.get(content);
        return held != null && held.contains(chunk) && !held.isComplete();
    }

    /** Whether something waits that is worth a timer. What is common goes when the link next stirs, which it does once a second at least. */
    boolean isPressing() {
        return !untold.isEmpty() && !isAllCommon;
    }

    /** How long what is held is not told yet; the greatest number if there is nothing to tell. */
    long nanosToDue(long nowNanos) {
        if (untold.isEmpty()) return Long.MAX_VALUE;
        if (isAllCommon) return Math.max(0, commonDueNanos - nowNanos);
        return !hasTold || untold.containsValue(null) ? 0 : Math.max(0, nextNanos - nowNanos);
    }

    /** Takes what is due of one content. */
    Outbox.Work take(long nowNanos) {
        if (!isAllCommon) { // or it would hold up what is not
            hasTold = true;
            nextNanos = nowNanos + pauseNanos;
        }
        Iterator<Map.Entry<ContentId, TreeSet<ChunkIndex>>> first =
                untold.entrySet().iterator();
        Map.Entry<ContentId, TreeSet<ChunkIndex>> entry = first.next();
        first.remove();
        return entry.getValue() == null
                ? new Outbox.Work.TellHeld(entry.getKey())
                : new Outbox.Work.Frames(List.of(new HaveMore(entry.getKey(), List.copyOf(entry.getValue()))));
    }
}
