package dev.fileswarm.agent.content.hash;

import static dev.fileswarm.protocol.content.ChunkLayout.BLOCK_BYTES;

import dev.fileswarm.protocol.content.Digest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Computes the roots of the standard-layout ids of many small files. One such file has too few blocks to fill the lanes of
 * {@link LaneSha256}, so blocks of similar length are gathered from several. Reusable until it fails; not thread-safe.
 */
@NullMarked
public final class BatchHasher {
    private static final int BUFFER_BYTES = 32 * BLOCK_BYTES;

    private final BooleanSupplier usesLanes;
    private final Sha256 sha256 = new Sha256();
    private final MerkleBuilder tree = new MerkleBuilder();
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final List<BlockSlice> buffered = new ArrayList<>();

    // For all files of the batch, in order.
    private final ByteArrayOutputStream blockHashes = new ByteArrayOutputStream();
    private final List<Integer> blockCounts = new ArrayList<>();

    private @Nullable LaneSha256 lanes;
    private int bufferedBytes;

    public BatchHasher() {
        this(LaneTrial::isWon);
    }

    BatchHasher(BooleanSupplier usesLanes) {
        this.usesLanes = usesLanes;
    }

    /** Reads a file from its start to its end, and adds it to the batch. */
    public void add(BlockReader file, int sizeBytes) throws IOException {
        for (int done = 0; done < sizeBytes; ) {
            if (BUFFER_BYTES - bufferedBytes < BLOCK_BYTES) flush();
            int length = Math.min(sizeBytes - done, (BUFFER_BYTES - bufferedBytes) / BLOCK_BYTES * BLOCK_BYTES);
            file.read(ByteBuffer.wrap(buffer, bufferedBytes, length), done);
            for (int at = 0; at < length; at += BLOCK_BYTES) {
                buffered.add(new BlockSlice(
                        bufferedBytes + at, Math.min(BLOCK_BYTES, length - at), buffered.size() * Digest.BYTES));
            }
            bufferedBytes += length;
            done += length;
        }
        blockCounts.add(Math.ceilDiv(sizeBytes, BLOCK_BYTES));
    }

    /** Returns the roots of the batch's files in order, and starts over. */
    public List<Digest> finish() {
        flush();
        ByteBuffer hashes = ByteBuffer.wrap(blockHashes.toByteArray());
        List<Digest> roots = new ArrayList<>(blockCounts.size());
        for (int blockCount : blockCounts) {
            byte[] leaves = new byte[blockCount * Digest.BYTES];
            hashes.get(leaves);
            tree.add(leaves);
            roots.add(tree.finish());
        }
        blockHashes.reset();
        blockCounts.clear();
        return roots;
    }

    private void flush() {
        byte[] hashes = new byte[buffered.size() * Digest.BYTES];
        if (usesLanes.getAsBoolean()) {
            hashInLanes(hashes);
        } else {
            for (BlockSlice block : buffered) {
                sha256.update(buffer, block.offset(), block.length());
                sha256.finish(hashes, block.hashOffset());
            }
        }
        blockHashes.writeBytes(hashes);
        buffered.clear();
        bufferedBytes = 0;
    }

    private void hashInLanes(byte[] into) {
        if (lanes == null) lanes = new LaneSha256();
        BlockSlice[] blocks = buffered.toArray(BlockSlice[]::new);
        Arrays.sort(blocks, Comparator.comparingInt(BlockSlice::length));
        for (int end = blocks.length; end > 0; end -= LaneSha256.LANES) {
            lanes.hash(buffer, Arrays.copyOfRange(blocks, Math.max(0, end - LaneSha256.LANES), end), into);
        }
    }
}
