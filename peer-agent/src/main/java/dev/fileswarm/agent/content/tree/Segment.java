package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.List;

/**
 * A block-aligned part of the body: one large file, or a pack of small ones.
 *
 * @param files at least one, none of them empty, adjacent in the body
 * @param isLast whether the body ends with it, in which case it is not padded
 */
public record Segment(List<TreeEntry.File> files, boolean isLast) {
    public long firstBlock() {
        return files.getFirst().bodyOffset() / ChunkLayout.BLOCK_BYTES;
    }

    public long blockCount() {
        return Math.ceilDiv(fileBytes(), ChunkLayout.BLOCK_BYTES);
    }

    /** The bytes of its files, without the padding. */
    public long fileBytes() {
        return files.getLast().bodyEnd() - files.getFirst().bodyOffset();
    }

    /** The zeros after its last file. */
    public int paddingBytes() {
        return isLast ? 0 : Math.floorMod(-fileBytes(), ChunkLayout.BLOCK_BYTES);
    }
}
