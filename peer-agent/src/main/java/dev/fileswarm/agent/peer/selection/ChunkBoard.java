package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The missing chunks: fresh ones by rarity, begun ones with what came of them. Knows which of them a peer is best asked for.
 */
final class ChunkBoard {
    final Rarity rarity;
    private final ChunkLayout layout;
    private final ChunkOrder order;
    private final ChunkSet missing;
    /** Begun chunks with free blocks. */
    private final RankSet open;

    /** By rank; null where not begun. */
    private final BegunChunk[] begun;

    private final RankSet begunRanks;
    /** The ranks to ask for before all others, most urgent first. */
    private int[] priorities = {};

    private long supply;

    ChunkBoard(ChunkLayout layout, ChunkSet missing, ChunkOrder order) {
        this.layout = layout;
        this.missing = missing.copy();
        this.order = order;
        this.rarity = new Rarity(layout.chunkCount());
        this.open = new RankSet(layout.chunkCount());
        this.begun = new BegunChunk[layout.chunkCount()];
        this.begunRanks = new RankSet(layout.chunkCount());
        missing.indexes().forEach(chunk -> rarity.addFresh(order.rankOf(chunk)));
    }

    /** Rises when there is something to ask for that there was not before. */
    long supply() {
        return supply;
    }

    int rankOf(ChunkIndex chunk) {
        return order.rankOf(chunk.value());
    }

    int chunkAt(int rank) {
        return order.chunkAt(rank);
    }

    void copyMissingTo(RankSet ranks) {
        ranks.clear();
        ranks.addAll(begunRanks);
        rarity.addFreshTo(ranks);
    }

    /** Whether one of these chunks passes the filter, which may be null, and has blocks that can be requested now. */
    boolean hasFree(RankSet among, RankSet filter) {
        return rarity.rarest(among, filter) >= 0 || open.firstCommon(among, filter) >= 0;
    }

    boolean isMissing(ChunkIndex chunk) {
        return missing.contains(chunk);
    }

    boolean isDone() {
        return missing.isEmpty();
    }

    /** Makes these chunks the missing ones, and returns the missing chunks, among which the begun ones stay. */
    ChunkSet replaceMissing(ChunkSet wanted) {
        for (int chunk : missing.indexes().toArray()) {
            if (!wanted.contains(chunk) && rarity.removeFresh(order.rankOf(chunk)))
                missing.remove(new ChunkIndex(chunk));
        }
        wanted.indexes().forEach(chunk -> {
            if (!missing.add(new ChunkIndex(chunk))) return;
            rarity.addFresh(order.rankOf(chunk));
            supply++;
        });
        return missing.copy();
    }

    /** Has these missing chunks asked for first, in this order. */
    void prioritize(Stream<ChunkIndex> chunks) {
        priorities = chunks.mapToInt(this::rankOf).toArray();
    }

    /** Whether readers wait for chunks. */
    boolean hasPriorities() {
        return priorities.length > 0;
    }

    /** How many missing chunks none of the peers that hold only a part holds. */
    int chunksWithoutPartialHolder() {
        return (int) missing.indexes()
                .filter(chunk -> rarity.holders(order.rankOf(chunk)) == 0)
                .count();
    }

    /** Some of these, as they stand in the file. */
    List<ChunkIndex> chunksWithoutPartialHolder(int max) {
        return missing.indexes()
                .filter(chunk -> rarity.holders(order.rankOf(chunk)) == 0)
                .limit(max)
                .mapToObj(ChunkIndex::new)
                .toList();
    }

    /** The chunk's progress, which begins if it has not yet. */
    BegunChunk begin(ChunkIndex chunk) {
        return begin(rankOf(chunk));
    }

    Optional<BegunChunk> begun(ChunkIndex chunk) {
        return Optional.ofNullable(begun[rankOf(chunk)]);
    }

    boolean isBegun(BegunChunk chunk) {
        return begun[chunk.rank] == chunk;
    }

    long begunBytes() {
        return allBegun().stream().mapToLong(BegunChunk::receivedBytes).sum();
    }

    List<ChunkIndex> wholeChunks() {
        return allBegun().stream()
                .filter(BegunChunk::isWhole)
                .map(chunk -> chunk.index)
                .toList();
    }

    /** The chunk is held; its progress, if it had begun, is over. */
    Optional<BegunChunk> verified(ChunkIndex chunk) {
        int rank = rankOf(chunk);
        missing.remove(chunk);
        rarity.removeFresh(rank);
        open.remove(rank);
        return Optional.ofNullable(end(rank));
    }

    /** A prioritized chunk, else the one that the peer is at, else any begun one, else the rarest fresh one; null if it has nothing to give. */
    BegunChunk chunkFor(PeerQueue peer) {
        for (int rank : priorities) {
            boolean isFree = begun[rank] == null ? missing.contains(order.chunkAt(rank)) : begun[rank].hasFree();
            if (isFree && peer.mayBeAskedFor(rank)) return begin(rank);
        }
        BegunChunk current = peer.current;
        boolean canGoOn = current != null
                && isBegun(current)
                && current.hasFree()
                && peer.holds.contains(current.rank)
                && peer.isAllowed(current.rank);
        if (canGoOn) return current;
        if (peer.isLed()) return suggestedTo(peer);
        int rank = open.firstCommon(peer.holds, peer.allowed);
        if (rank < 0) rank = rarity.rarest(peer.holds, peer.allowed);
        return rank < 0 ? null : begin(rank);
    }

    private BegunChunk suggestedTo(PeerQueue peer) {
        int rank = open.firstCommon(peer.suggested, peer.allowed);
        if (rank < 0) rank = rarity.rarest(peer.suggested, peer.allowed);
        return rank < 0 || !peer.holds.contains(rank) ? null : begin(rank);
    }

    /** Whether the peer holds anything that is missing. */
    boolean isUseful(PeerQueue peer) {
        return rarity.rarest(peer.holds, null) >= 0 || begunRanks.firstCommon(peer.holds) >= 0;
    }

    /** Whether all that may be asked for now is asked for. */
    boolean isNothingFree() {
        return open.isEmpty() && rarity.first() < 0;
    }

    /** Puts the chunk where it belongs after its blocks changed hands: open, taken, or fresh again. */
    void settle(BegunChunk chunk) {
        if (!isBegun(chunk)) return;
        if (chunk.isUntouched()) {
            end(chunk.rank);
            open.remove(chunk.rank);
            if (rarity.addFresh(chunk.rank)) supply++;
        } else if (!chunk.hasFree()) {
            open.remove(chunk.rank);
        } else if (open.add(chunk.rank)) {
            supply++;
        }
    }

    private BegunChunk begin(int rank) {
        rarity.removeFresh(rank);
        if (begun[rank] == null) {
            begun[rank] = new BegunChunk(layout, new ChunkIndex(order.chunkAt(rank)), rank);
            begunRanks.add(rank);
        }
        return begun[rank];
    }

    private BegunChunk end(int rank) {
        BegunChunk ended = begun[rank];
        begun[rank] = null;
        begunRanks.remove(rank);
        return ended;
    }

    private List<BegunChunk> allBegun() {
        List<BegunChunk> all = new ArrayList<>(begunRanks.size());
        for (int rank = begunRanks.next(0); rank >= 0; rank = begunRanks.next(rank + 1)) all.add(begun[rank]);
        return all;
    }
}
