package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a tree that its target already has, and that an update therefore does not write. Thread-safe once built. */
public final class KeptFiles {
    private static final long UNRECORDED = -1;

    private final TreeIndex index;
    private final Path target;
    private final @Nullable BlockHashFile formerHashes;
    private final BitSet numbers = new BitSet();

    /** By file number: where the former body has the file, if the record of that version vouches for it. */
    private final long[] formerOffsets;

    KeptFiles(TreeIndex index, Path target, @Nullable BaseFiles former) {
        this.index = index;
        this.target = target;
        this.formerHashes = former == null ? null : former.blockHashes();
        this.formerOffsets = new long[former == null ? 0 : index.fileCount()];
        Arrays.fill(formerOffsets, UNRECORDED);
    }

    /** For a target that does not exist. */
    public static KeptFiles none(TreeIndex index, Path target) {
        return new KeptFiles(index, target, null);
    }

    void add(TreeEntry.File file, TreeEntry.@Nullable File recorded) {
        numbers.set(file.number());
        if (recorded != null) formerOffsets[file.number()] = recorded.bodyOffset();
    }

    void remove(TreeEntry.File file) {
        numbers.clear(file.number());
        formerOffsets[file.number()] = UNRECORDED;
    }

    BitSet numbers() {
        return (BitSet) numbers.clone();
    }

    public boolean isEmpty() {
        return numbers.isEmpty();
    }

    public Optional<Path> pathOf(TreeEntry.File file) {
        return numbers.get(file.number()) ? Optional.of(BodyRange.locate(index, target, file)) : Optional.empty();
    }

    /** The chunks that hold bytes of no other files. */
    public ChunkSet filledChunks() {
        int count = index.body().layout().chunkCount();
        if (isEmpty()) return ChunkSet.none(count);
        ChunkSet filled = ChunkSet.all(count);
        filled.removeAll(PathFilter.ALL.without(numbers).chunksOf(index));
        return filled;
    }

    /** The block hashes that a chunk has if its files lie in the blocks as they did in the former body. Reads no file. */
    public Optional<byte[]> recordedBlockHashes(ChunkIndex chunk) throws IOException {
        if (formerHashes == null) return Optional.empty();
        ChunkLayout layout = index.body().layout();
        long firstBlock = layout.chunkOffset(chunk) / ChunkLayout.BLOCK_BYTES;
        long endBlock = firstBlock + layout.blockCount(chunk);
        ByteBuffer hashes = ByteBuffer.allocate(layout.blockCount(chunk) * Digest.BYTES);
        long nextBlock = firstBlock;
        long lastShift = 0;
        for (TreeEntry.File file : index.filesIn(layout.chunkOffset(chunk), layout.chunkLength(chunk))) {
            long shift = formerOffsets[file.number()] - file.bodyOffset();
            boolean sharesBlock = nextBlock > firstBlock && file.bodyOffset() % ChunkLayout.BLOCK_BYTES != 0;
            boolean isAsBefore = shift % ChunkLayout.BLOCK_BYTES == 0 && (!sharesBlock || shift == lastShift);
            if (formerOffsets[file.number()] == UNRECORDED || !isAsBefore) return Optional.empty();
            int count = (int) (Math.min(endBlock, Math.ceilDiv(file.bodyEnd(), ChunkLayout.BLOCK_BYTES)) - nextBlock);
            if (count > 0) hashes.put(formerHashes.read(nextBlock + shift / ChunkLayout.BLOCK_BYTES, count));
            nextBlock += count;
            lastShift = shift;
        }
        return Optional.of(hashes.array());
    }
}
