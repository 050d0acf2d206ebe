package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.delta.BaseContent;
import dev.fileswarm.agent.peer.selection.FetchOrder;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One content that this peer holds, whole or in part, as an upload reads it: a shared file or a running download.
 * Thread-safe.
 */
public interface ContentSource {
    ContentId content();

    /** A copy of the set of verified chunks. */
    ChunkSet held();

    /**
     * Reads blocks of a held chunk into the buffer, which has room for exactly them.
     *
     * @throws FileChangedException if the file is no longer what was offered
     * @throws FileInDoubtException while it is being found out whether it is
     * @throws ChunkWithdrawnException if only some chunks, this one among them, are lost
     * @throws IOException if the disk fails
     */
    void read(BlockRun run, ByteBuffer into) throws IOException;

    /** As {@link #read}, from the offset of a block. */
    default void readBlocksAt(ByteBuffer into, long offset) throws IOException {
        ChunkLayout layout = content().layout();
        ChunkIndex chunk = layout.chunkAt(offset);
        int first = (int) ((offset - layout.chunkOffset(chunk)) / ChunkLayout.BLOCK_BYTES);
        read(new BlockRun(chunk, first, Math.ceilDiv(into.remaining(), ChunkLayout.BLOCK_BYTES)), into);
    }

    /** Reads any range for this machine's own use, also outside the held chunks. Returns false unless unchanged files have all of it. */
    default boolean readFiles(ByteBuffer into, long offset) throws IOException {
        return false;
    }

    /** Whether the bytes come from a store on the network, which is best read in order, and only if no disk has them. */
    default boolean isRemote() {
        return false;
    }

    /** The order in which a super-seeder suggests the chunks. */
    default FetchOrder seedingOrder() {
        return isRemote() ? FetchOrder.SEQUENTIAL : FetchOrder.RAREST_FIRST;
    }

    /** Starts to fetch remote blocks, waits briefly, and returns whether {@link #read} would be quick. */
    default boolean prepare(BlockRun run) throws InterruptedException {
        return true;
    }

    /** The chunk hashes from {@code first} on, 32 bytes each; null while the manifest is not known. */
    byte[] chunkHashes(int first, int count) throws IOException;

    /** The chunks that are held now, as the base of deltas. */
    default BaseContent asBase() {
        return new BaseContent(content(), held(), this::read);
    }

    /** Somebody got bytes from here that are not what the content's hashes say. Returns at once. */
    default void doubted() {}

    /** The leaf hashes of a held chunk's blocks, 32 bytes each. */
    byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException;
}
