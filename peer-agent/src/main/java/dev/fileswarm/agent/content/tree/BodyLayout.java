package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** Places files in the body, one after the other in index order. Not thread-safe. */
final class BodyLayout {
    /** A file of this size or more is a segment of its own. */
    static final long LARGE_FILE_BYTES = 1 << 20;

    /** A file ends its pack with a probability of its size in 2 MiB, which is 2^32 divided by this factor. */
    private static final long CUT_FACTOR = 2048;

    /** Tiny files count as this size, which keeps a pack at about 4,096 files or fewer. */
    private static final long MIN_CUT_BYTES = 512;

    private @Nullable MessageDigest sha256;
    private long endOffset;
    private boolean isPackOpen;
    private boolean startedSegment;

    BodyLayout(long endOffset, boolean isPackOpen) {
        this.endOffset = endOffset;
        this.isPackOpen = isPackOpen;
    }

    /** Places the next file and returns its offset. An empty file changes nothing. */
    long place(byte[] path, int pathLength, long sizeBytes) {
        return place(sizeBytes, sizeBytes > 0 && sizeBytes < LARGE_FILE_BYTES && endsPack(path, pathLength, sizeBytes));
    }

    /** The same for a file of which an earlier pass has found out whether it ends its pack. */
    long place(long sizeBytes, boolean endsPack) {
        boolean isLarge = sizeBytes >= LARGE_FILE_BYTES;
        startedSegment = sizeBytes > 0 && (isLarge || !isPackOpen);
        long offset = startedSegment ? padded(endOffset) : endOffset;
        endOffset = offset + sizeBytes;
        if (sizeBytes > 0) isPackOpen = !isLarge && !endsPack;
        return offset;
    }

    /** The offset after the last byte placed, which is the body's size once all files are placed. */
    long endOffset() {
        return endOffset;
    }

    /** Whether a small file would join the current segment. */
    boolean isPackOpen() {
        return isPackOpen;
    }

    /** Whether the file placed last is the first of its segment. */
    boolean startedSegment() {
        return startedSegment;
    }

    private static long padded(long offset) {
        return Math.ceilDiv(offset, ChunkLayout.BLOCK_BYTES) * ChunkLayout.BLOCK_BYTES;
    }

    private boolean endsPack(byte[] path, int pathLength, long sizeBytes) {
        if (sha256 == null) sha256 = Digest.newSha256();
        sha256.update(path, 0, pathLength);
        long draw = Integer.toUnsignedLong(ByteBuffer.wrap(sha256.digest()).getInt());
        return draw < Math.max(sizeBytes, MIN_CUT_BYTES) * CUT_FACTOR;
    }
}
