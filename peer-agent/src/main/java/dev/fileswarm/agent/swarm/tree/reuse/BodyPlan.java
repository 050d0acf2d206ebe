package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.UntouchedFiles;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the download of a selection takes of a tree's body.
 *
 * @param whole the chunks that it needs whole, and verifies by the manifest
 * @param sparse the other chunks of its files, with the blocks to fetch, if any. Those files are verified by their own ids
 * @param edges the chunks that its large files share with unselected ones, and that the copy keeps in order to serve those files
 */
public record BodyPlan(ChunkSet whole, Map<ChunkIndex, BitSet> sparse, ChunkSet edges) {
    private static final int MAX_EDGE_CHUNKS = 64;
    private static final long MAX_EDGE_BYTES = 256 << 20;

    /** A chunk is fetched whole if more than half of it is missing, because only a whole chunk can be passed on. */
    public static BodyPlan of(TreeIndex index, PathFilter selected, UntouchedFiles untouched, ReuseMap local) {
        ChunkLayout layout = index.body().layout();
        ChunkSet whole = untouched.neededChunks(selected, index);
        if (selected.selectsAll()) return new BodyPlan(whole, Map.of(), ChunkSet.none(layout.chunkCount()));
        PathFilter present = untouched.needed(selected);
        ChunkSet within = present.chunksWithin(index);
        ChunkSet edges = edgesOf(index, present, within);
        Map<ChunkIndex, BitSet> sparse = new TreeMap<>();
        whole.stream().filter(chunk -> !within.contains(chunk)).forEach(chunk -> sparse.put(chunk, new BitSet()));
        untouched
                .written(selected)
                .filesOf(index)
                .filter(file -> !local.hasWhole(file))
                .forEach(file -> addBlocks(index, file, sparse));
        sparse.entrySet()
                .removeIf(chunk -> chunk.getValue().cardinality()
                        > (edges.contains(chunk.getKey()) ? 0 : layout.blockCount(chunk.getKey()) / 2));
        sparse.keySet().forEach(whole::remove);
        return new BodyPlan(whole, sparse, edges);
    }

    private static void addBlocks(TreeIndex index, TreeEntry.File file, Map<ChunkIndex, BitSet> sparse) {
        BodyRange.chunksOf(index.body(), file).forEach(chunk -> {
            BitSet blocks = sparse.get(chunk);
            if (blocks == null) return;
            ByteSpan span = ByteSpan.of(index.body().layout(), chunk);
            long from = Math.max(file.bodyOffset(), span.start()) - span.start();
            long to = Math.min(file.bodyEnd(), span.end()) - span.start();
            blocks.set((int) (from / ChunkLayout.BLOCK_BYTES), (int) Math.ceilDiv(to, ChunkLayout.BLOCK_BYTES));
        });
    }

    /** Edges take space in the home, so the largest files come first, and a file that is smaller than a chunk has none. */
    private static ChunkSet edgesOf(TreeIndex index, PathFilter present, ChunkSet within) {
        ChunkLayout layout = index.body().layout();
        ChunkSet edges = ChunkSet.none(layout.chunkCount());
        present.filesOf(index)
                .filter(file -> file.isLarge() && file.sizeBytes() >= layout.maxChunkLength())
                .sorted(Comparator.comparingLong(TreeEntry.File::sizeBytes).reversed())
                .flatMap(file -> Stream.of(layout.chunkAt(file.bodyOffset()), layout.chunkAt(file.bodyEnd() - 1)))
                .filter(chunk -> !within.contains(chunk))
                .distinct()
                .limit(Math.min(MAX_EDGE_CHUNKS, MAX_EDGE_BYTES / Math.max(1, layout.maxChunkLength())))
                .forEach(edges::add);
        return edges;
    }

    public ChunkSet wholeAndEdges() {
        ChunkSet chunks = whole.copy();
        chunks.addAll(edges);
        return chunks;
    }

    /** The sparse chunks whose blocks meet a condition. */
    public ChunkSet sparseChunks(Predicate<BitSet> condition) {
        ChunkSet chunks = ChunkSet.none(whole.chunkCount());
        sparse.forEach((chunk, blocks) -> {
            if (condition.test(blocks)) chunks.add(chunk);
        });
        return chunks;
    }

    public long sparseBytes(ChunkLayout layout) {
        return sparse.entrySet().stream()
                .mapToLong(chunk -> layout.lengthOf(chunk.getKey(), chunk.getValue()))
                .sum();
    }
}
