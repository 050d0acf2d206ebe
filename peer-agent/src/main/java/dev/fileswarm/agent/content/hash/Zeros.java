package dev.fileswarm.agent.content.hash;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The hashes of blocks and chunks that hold only zeros. */
@NullMarked
public final class Zeros {
    /** Chunks above 1 GiB are not examined, since their block hashes take megabytes. */
    private static final int MAX_CHUNK_BLOCKS = 65_536;

    private static final byte[] BLOCK_HASH = hashOfBlock(ChunkLayout.BLOCK_BYTES);

    private Zeros() {}

    /** The chunks that a manifest shows to be all zeros. */
    public static ChunkSet chunksOf(Manifest manifest) {
        ChunkLayout layout = manifest.content().layout();
        ChunkSet zeros = ChunkSet.none(layout.chunkCount());
        Map<Long, Digest> hashByLength = new HashMap<>();
        for (int number = 0; number < layout.chunkCount(); number++) {
            ChunkIndex chunk = new ChunkIndex(number);
            if (layout.blockCount(chunk) > MAX_CHUNK_BLOCKS) continue;
            Digest zeroHash = hashByLength.computeIfAbsent(
                    layout.chunkLength(chunk), length -> MerkleTree.chunkHash(layout, blockHashes(length)));
            if (zeroHash.equals(manifest.hashOf(chunk))) zeros.add(chunk);
        }
        return zeros;
    }

    /** The hashes of the blocks of this many zeros. */
    public static byte[] blockHashes(long lengthBytes) {
        int blocks = Math.toIntExact(Math.ceilDiv(lengthBytes, ChunkLayout.BLOCK_BYTES));
        byte[] hashes = new byte[blocks * Digest.BYTES];
        for (int block = 0; block < blocks; block++) {
            int blockBytes =
                    (int) Math.min(ChunkLayout.BLOCK_BYTES, lengthBytes - (long) block * ChunkLayout.BLOCK_BYTES);
            byte[] hash = blockBytes == ChunkLayout.BLOCK_BYTES ? BLOCK_HASH : hashOfBlock(blockBytes);
            System.arraycopy(hash, 0, hashes, block * Digest.BYTES, Digest.BYTES);
        }
        return hashes;
    }

    private static byte[] hashOfBlock(int lengthBytes) {
        byte[] hash = new byte[Digest.BYTES];
        new Sha256().hash(ByteBuffer.allocate(lengthBytes), hash, 0);
        return hash;
    }
}
