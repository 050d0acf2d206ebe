package dev.fileswarm.agent.tree.reuse;

import dev.fileswarm.agent.hash.BlockHasher;
import dev.fileswarm.agent.hash.HashProgress;
import dev.fileswarm.agent.hash.ParallelTasks;
import dev.fileswarm.agent.hash.ProgressCounter;
import dev.fileswarm.agent.model.BlockRun;
import dev.fileswarm.agent.model.ChunkIndex;
import dev.fileswarm.agent.model.ChunkLayout;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.Digest;
import dev.fileswarm.agent.store.PartFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Gives a download the blocks that a {@link ReuseMap} has found, on every core. They are verified like those of a peer. */
public final class LocalFill {
    private final ReuseMap map;
    private final PartFile part;

    private LocalFill(ReuseMap map, PartFile part) {
        this.map = map;
        this.part = part;
    }

    /** The part file must know its manifest, and nothing else may write to it meanwhile. */
    public static void run(ReuseMap map, PartFile part, ChunkSet wanted, HashProgress listener)
            throws IOException, InterruptedException {
        ChunkSet missing = wanted.copy();
        missing.removeAll(part.held());
        List<ChunkIndex> chunks = missing.indexes().mapToObj(ChunkIndex::new).toList();
        ProgressCounter progress = new ProgressCounter(
                chunks.stream().mapToLong(map.layout()::chunkLength).sum(), listener);
        Iterator<ChunkIndex> rest = chunks.iterator();
        LocalFill fill = new LocalFill(map, part);
        ParallelTasks.<ChunkIndex>run("reuse", () -> rest.hasNext() ? rest.next() : null, () -> chunk -> {
            if (!fill.adoptKept(chunk)) fill.copy(chunk);
            progress.add(map.layout().chunkLength(chunk));
        });
    }

    /** A chunk of kept files is in place already. It is read only if the former version's hashes do not prove it. */
    private boolean adoptKept(ChunkIndex chunk) throws IOException {
        if (!map.kept().fill(chunk)) return false;
        Optional<byte[]> recorded = map.kept().recordedBlockHashes(chunk);
        return (recorded.isPresent() && part.adopt(chunk, recorded.get())) || part.adopt(chunk, hash(chunk));
    }

    private byte[] hash(ChunkIndex chunk) {
        byte[] hashes = new byte[map.layout().blockCount(chunk) * Digest.BYTES];
        try (BlockHasher hasher = BlockHasher.borrow()) {
            for (BlockRun run : map.runsOf(chunk))
                hasher.hash(map.piecesOf(run).read(), hashes, run.firstBlock() * Digest.BYTES);
        }
        return hashes;
    }

    private void copy(ChunkIndex chunk) throws IOException {
        for (BlockRun run : map.runsOf(chunk)) {
            Pieces pieces = map.piecesOf(run);
            if (pieces.knownBlocks().isEmpty()) continue;
            ByteBuffer bytes = pieces.read();
            BitSet known = pieces.knownBlocks();
            for (int first = known.nextSetBit(0); first >= 0; first = known.nextSetBit(known.nextClearBit(first))) {
                BlockRun blocks = new BlockRun(chunk, run.firstBlock() + first, known.nextClearBit(first) - first);
                ByteBuffer data = bytes.slice(
                        first * ChunkLayout.BLOCK_BYTES, (int) map.layout().lengthOf(blocks));
                // The engine fetches a chunk that turns out corrupt here, or just its wrong blocks, and blames no peer.
                part.accept(blocks, data);
            }
        }
    }
}
