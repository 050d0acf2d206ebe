package dev.fileswarm.agent.peer.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * {@link Blocks} compressed with zstd.
 *
 * @param sizeBytes the size of the blocks, which the data must inflate to exactly
 * @param data from position to limit, and shorter than the blocks; from the codec, valid until the next frame is read
 */
@NullMarked
public record CompressedBlocks(int request, int firstBlock, int sizeBytes, ByteBuffer data) implements Frame {
    public CompressedBlocks {
        Check.range("first block", firstBlock, 0, Integer.MAX_VALUE - Blocks.MAX_BLOCKS);
        Check.range("size", sizeBytes, 1, Blocks.MAX_DATA_BYTES);
        Check.range("data", data.remaining(), 1, sizeBytes - 1);
    }

    /** How many fewer bytes cross the network than without compression. */
    public int savedBytes() {
        return sizeBytes - data.remaining();
    }
}
