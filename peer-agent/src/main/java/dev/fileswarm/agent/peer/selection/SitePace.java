package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.PeerName;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Compares what a download gets from its neighbors with what it imports, to tell how long a neighbor is worth waiting for. */
@NullMarked
final class SitePace {
    private static final double MIN_PATIENCE_SECONDS = 2.5;
    private static final double MAX_PATIENCE_SECONDS = 120;

    /** An importer pipelines its requests, so one chunk can take as long as this many. */
    private static final int PATIENCE_CHUNKS = 3;

    private static final double ASSUMED_BYTES_PER_SECOND = 1 << 20;
    private static final double MEMORY_SECONDS = 10;

    /** Neighbors are slow if together they deliver less than this part of the import rate. */
    private static final double SLOW_RATIO = 0.125;

    private final long chunkBytes;
    private final RateMeter importRate;
    private Set<PeerName> slow = Set.of();

    /** The neighbors that have had something to give throughout the current period. */
    private final Set<PeerName> awaited = new HashSet<>();

    private long periodStartNanos;
    private long startBacklogBytes;
    private long neighborBytes;
    private long slowNeighborBytes;

    SitePace(ChunkLayout layout, long nowNanos) {
        this.chunkBytes = layout.maxChunkLength();
        this.importRate = new RateMeter(MEMORY_SECONDS, nowNanos);
        this.periodStartNanos = nowNanos;
    }

    /** How long a working importer may take for a chunk. */
    long patienceNanos() {
        double rate = importRate.perSecond() > 0 ? importRate.perSecond() : ASSUMED_BYTES_PER_SECOND;
        return (long)
                (1e9 * Math.clamp(PATIENCE_CHUNKS * chunkBytes / rate, MIN_PATIENCE_SECONDS, MAX_PATIENCE_SECONDS));
    }

    void imported(long bytes, long nowNanos) {
        importRate.add(bytes, nowNanos);
    }

    /** Time without a request to another site does not lower the import rate. */
    void notImporting(long nowNanos) {
        importRate.skipTo(nowNanos);
    }

    void receivedFrom(PeerName neighbor, long bytes) {
        neighborBytes += bytes;
        if (slow.contains(neighbor)) slowNeighborBytes += bytes;
    }

    boolean isSlow(PeerName neighbor) {
        return slow.contains(neighbor);
    }

    /**
     * Judges the neighbors at the end of each period. They are judged together, because in a busy site any single link may be slow.
     *
     * @param useful the neighbors that have something to give now
     * @param backlogChunks how many of the missing chunks they hold
     */
    void review(Set<PeerName> useful, int backlogChunks, long nowNanos) {
        awaited.retainAll(useful);
        long elapsedNanos = nowNanos - periodStartNanos;
        if (elapsedNanos >= patienceNanos()) {
            double expectedBytes = SLOW_RATIO * importRate.perSecond() * elapsedNanos / 1e9;
            // Neighbors that pass on what they get are not slow, however little that is.
            double enoughBytes = Math.max(1, Math.min(expectedBytes, startBacklogBytes / 2.0));
            if (slowNeighborBytes >= Math.max(enoughBytes, (double) chunkBytes)) {
                slow = Set.of();
            } else if (neighborBytes < enoughBytes) {
                awaited.addAll(slow);
                slow = Set.copyOf(awaited);
            }
        } else if (!awaited.isEmpty() || !slow.isEmpty()) {
            return;
        }
        periodStartNanos = nowNanos;
        neighborBytes = 0;
        slowNeighborBytes = 0;
        startBacklogBytes = backlogChunks * chunkBytes;
        awaited.clear();
        awaited.addAll(useful);
    }
}
