package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.staging.KeptFiles;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives a download the blocks that this machine has, on every core. They are verified like those of a peer. */
public final class LocalFill {
    /** 1 MiB is read at a time. */
    private static final int RUN_BLOCKS = 64;

    private final PartFile part;
    private final ChunkLayout layout;
    private final Function<BlockRun, Pieces> local;
    private final @Nullable KeptFiles kept;

    private LocalFill(PartFile part, Function<BlockRun, Pieces> local, @Nullable KeptFiles kept) {
        this.part = part;
        this.layout = part.content().layout();
        this.local = local;
        this.kept = kept;
    }

    /** Fills the body of a tree. The part file must know its manifest, and nothing else may write to it meanwhile. */
    public static void run(ReuseMap map, PartFile part, ChunkSet wanted, HashProgress listener)
            throws IOException, InterruptedException {
        new LocalFill(part, map::piecesOf, map.kept()).run(wanted, listener);
    }

    /**
     * The same for any content, from a source that has its bytes at the same offsets. Each read lies within one chunk.
     *
     * @param sparse the wanted blocks of the chunks that are not wanted whole
     */
    public static void run(
            FileBytes source, PartFile part, ChunkSet wanted, Map<ChunkIndex, BitSet> sparse, HashProgress listener)
            throws IOException, InterruptedException {
        ChunkLayout layout = part.content().layout();
        Function<BlockRun, Pieces> whole = run -> {
            long start = layout.offsetOf(run);
            long end = start + layout.lengthOf(run);
            Pieces pieces = new Pieces(start, end);
            BitSet blocks = sparse.get(run.chunk());
            for (int block = 0; block < run.blockCount(); block++) {
                long from = start + (long) block * ChunkLayout.BLOCK_BYTES;
                if (blocks == null || blocks.get(run.firstBlock() + block))
                    pieces.add(from, Math.min(end, from + ChunkLayout.BLOCK_BYTES), source, from);
            }
            pieces.missingUpTo(end);
            return pieces;
        };
        new LocalFill(part, whole, null).run(wanted, listener);
    }

    /** Gives the download of one large file the pieces that its cut list finds in other files. */
    public static void copyPieces(List<Path> similar, Path cutList, PartFile part)
            throws IOException, InterruptedException {
        ContentId id = part.content();
        ChangedFiles pieces = ChangedFiles.readOfFile(cutList, id);
        pieces.searchIn(similar, HashProgress.NONE);
        Function<BlockRun, Pieces> found = run -> {
            long start = id.layout().offsetOf(run);
            long end = start + id.layout().lengthOf(run);
            Pieces known = new Pieces(start, end);
            pieces.addFound(start, end, known);
            known.missingUpTo(end);
            return known;
        };
        if (pieces.isAnyFound()) new LocalFill(part, found, null).run(ChunkSet.all(id.chunkCount()), HashProgress.NONE);
    }

    /**
     * Copies what the selected files have in these chunks from equal local files, and returns its size. The rest of their blocks is not
     * known, so the part file does not count these bytes, and the caller has to verify the files.
     */
    public static long copyFiles(
            ReuseMap map, PathFilter selected, PartFile part, ChunkSet chunks, HashProgress listener)
            throws IOException, InterruptedException {
        if (chunks.isEmpty()) return 0;
        ChunkLayout layout = part.content().layout();
        ProgressCounter progress = new ProgressCounter(layout.lengthOf(chunks), listener);
        LongAdder copiedBytes = new LongAdder();
        part.expectGaps(chunks);
        ParallelTasks.run("reuse", chunks.stream().iterator(), () -> chunk -> {
            for (BlockRun run : runsOf(layout, chunk)) {
                ByteSpan span = new ByteSpan(layout.offsetOf(run), layout.offsetOf(run) + layout.lengthOf(run));
                for (TreeEntry.File file : map.index().filesIn(span.start(), span.lengthBytes())) {
                    if (selected.selects(file)) copiedBytes.add(copyFile(map, file, span, part));
                }
            }
            progress.add(layout.chunkLength(chunk));
        });
        return copiedBytes.sum();
    }

    private static long copyFile(ReuseMap map, TreeEntry.File file, ByteSpan within, PartFile part) throws IOException {
        if (!map.hasWhole(file)) return 0;
        long start = Math.max(within.start(), file.bodyOffset());
        ByteBuffer bytes = ByteBuffer.allocate((int) (Math.min(within.end(), file.bodyEnd()) - start));
        // A file that cannot be read fails its verification, and is fetched.
        if (!map.read(file, start - file.bodyOffset(), bytes)) return 0;
        try {
            part.data().write(bytes, start);
        } catch (IOException e) {
            throw StoreException.of(e, "write", part.partPath());
        }
        return bytes.capacity();
    }

    /** Divides a chunk into runs that fit into memory. */
    static List<BlockRun> runsOf(ChunkLayout layout, ChunkIndex chunk) {
        int blocks = layout.blockCount(chunk);
        return IntStream.iterate(0, first -> first < blocks, first -> first + RUN_BLOCKS)
                .mapToObj(first -> new BlockRun(chunk, first, Math.min(RUN_BLOCKS, blocks - first)))
                .toList();
    }

    private void run(ChunkSet wanted, HashProgress listener) throws IOException, InterruptedException {
        ChunkSet missing = wanted.copy();
        missing.removeAll(part.held());
        ProgressCounter progress = new ProgressCounter(layout.lengthOf(missing), listener);
        ChunkSet inPlace = kept == null ? ChunkSet.none(layout.chunkCount()) : kept.filledChunks();
        ParallelTasks.run("reuse", missing.stream().iterator(), () -> chunk -> {
            if (kept == null || !inPlace.contains(chunk) || !adopt(kept, chunk)) copy(chunk);
            progress.add(layout.chunkLength(chunk));
        });
    }

    /** A chunk of kept files is in place already. It is read only if the former version's hashes do not prove it. */
    private boolean adopt(KeptFiles files, ChunkIndex chunk) throws IOException {
        Optional<byte[]> recorded = files.recordedBlockHashes(chunk);
        return (recorded.isPresent() && part.adopt(chunk, recorded.get())) || part.adopt(chunk, hash(chunk));
    }

    private byte[] hash(ChunkIndex chunk) {
        byte[] hashes = new byte[layout.blockCount(chunk) * Digest.BYTES];
        try (BlockHasher hasher = BlockHasher.borrow()) {
            for (BlockRun run : runsOf(layout, chunk))
                hasher.hash(local.apply(run).read(), hashes, run.firstBlock() * Digest.BYTES);
        }
        return hashes;
    }

    private void copy(ChunkIndex chunk) throws IOException {
        for (BlockRun run : runsOf(layout, chunk)) {
            Pieces pieces = local.apply(run);
            if (pieces.knownBlocks().isEmpty()) continue;
            ByteBuffer bytes = pieces.read();
            BitSet known = pieces.knownBlocks();
            for (int first = known.nextSetBit(0); first >= 0; first = known.nextSetBit(known.nextClearBit(first))) {
                BlockRun blocks = new BlockRun(chunk, run.firstBlock() + first, known.nextClearBit(first) - first);
                ByteBuffer data = bytes.slice(first * ChunkLayout.BLOCK_BYTES, (int) layout.lengthOf(blocks));
                // The engine fetches a chunk that turns out corrupt here, or just its wrong blocks, and blames no peer.
                part.accept(blocks, data);
            }
        }
    }
}
