package dev.fileswarm.agent.transfer;

import dev.fileswarm.agent.model.ChunkIndex;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.wire.HaveMore;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * What one link has yet to be told of what is held here, and when. News goes at once after a silence; while there is more and more of
 * it, it is gathered. Not thread-safe: guarded by its connection's lock.
 */
final class News {
    /** Chunks to tell of, for each content; null stands for all that is held. */
    private final Map<ContentId, TreeSet<ChunkIndex>> untold = new LinkedHashMap<>();

    /** What the other side has told that it holds: news of that is of no use to it. */
    private final Map<ContentId, ChunkSet> heldByThem = new HashMap<>();

    private long pauseNanos;
    private long nextNanos; // means nothing before anything was told
    private boolean hasTold;

    void addHeld(ContentId content) {
        untold.put(content, null);
    }

    /** @param pauseNanos the least time between two such frames */
    void addHeldMore(ContentId content, List<ChunkIndex> chunks, long pauseNanos) {
        List<ChunkIndex> wanted =
                chunks.stream().filter(chunk -> isNewsToThem(content, chunk)).toList();
        if (wanted.isEmpty() || (untold.containsKey(content) && untold.get(content) == null)) return;
        this.pauseNanos = pauseNanos;
        TreeSet<ChunkIndex> waiting = untold.computeIfAbsent(content, _ -> new TreeSet<>());
        waiting.addAll(wanted);
        if (waiting.size() > HaveMore.MAX_CHUNKS) untold.put(content, null); // the map is shorter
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
        waiting.removeIf(chunk -> !isNewsToThem(content, chunk));
        if (waiting.isEmpty()) untold.remove(content);
    }

    /** Who holds everything may lead the others, and then has to know how far each chunk has come. */
    private boolean isNewsToThem(ContentId content, ChunkIndex chunk) {
        ChunkSet held = heldByThem.get(content);
        return held == null || held.isComplete() || !held.contains(chunk);
    }

    /** Whether there is something to tell of what is held, now or later. */
    boolean isWaiting() {
        return !untold.isEmpty();
    }

    /** How long what is held is not told yet; the greatest number if there is nothing to tell. */
    long nanosToDue(long nowNanos) {
        if (untold.isEmpty()) return Long.MAX_VALUE;
        return !hasTold || untold.containsValue(null) ? 0 : Math.max(0, nextNanos - nowNanos);
    }

    /** Takes what is due of one content. */
    Outbox.Work take(long nowNanos) {
        hasTold = true;
        nextNanos = nowNanos + pauseNanos;
        Iterator<Map.Entry<ContentId, TreeSet<ChunkIndex>>> first =
                untold.entrySet().iterator();
        Map.Entry<ContentId, TreeSet<ChunkIndex>> entry = first.next();
        first.remove();
        return entry.getValue() == null
                ? new Outbox.Work.TellHeld(entry.getKey())
                : new Outbox.Work.Frames(List.of(new HaveMore(entry.getKey(), List.copyOf(entry.getValue()))));
    }
}
