package dev.fileswarm.agent.peer.delta;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** The chunks of a content that this machine can read. */
public record BaseContent(ContentId id, ChunkSet held, RunReader reader) {
    /** Thread-safe. */
    @FunctionalInterface
    public interface RunReader {
        /** Reads blocks of a held chunk into a buffer that has room for exactly them. */
        void read(BlockRun run, ByteBuffer into) throws IOException;
    }

    /** Whether all bytes of a range that is not empty are held. */
    boolean holds(long start, long end) {
        ChunkLayout layout = id.layout();
        return IntStream.rangeClosed(
                        layout.chunkAt(start).value(), layout.chunkAt(end - 1).value())
                .allMatch(held::contains);
    }

    /** Fills the rest of a buffer with the bytes at an offset. Whole blocks are read without a copy. */
    public void read(ByteBuffer into, long offset) throws IOException {
        ChunkLayout layout = id.layout();
        long end = offset + into.remaining();
        while (into.hasRemaining()) {
            long position = end - into.remaining();
            ChunkIndex chunk = layout.chunkAt(position);
            if (!held.contains(chunk))
                throw new IOException("chunk " + chunk + " of " + id.shortForm() + " is not held");
            long inChunk = position - layout.chunkOffset(chunk);
            int skipped = (int) (inChunk % ChunkLayout.BLOCK_BYTES);
            int length = (int) Math.min(into.remaining(), layout.chunkLength(chunk) - inChunk);
            BlockRun run = new BlockRun(
                    chunk,
                    (int) (inChunk / ChunkLayout.BLOCK_BYTES),
                    Math.ceilDiv(skipped + length, ChunkLayout.BLOCK_BYTES));
            if (layout.lengthOf(run) == length) {
                reader.read(run, into.slice(into.position(), length));
            } else {
                ByteBuffer blocks = ByteBuffer.allocate((int) layout.lengthOf(run));
                reader.read(run, blocks);
                into.put(into.position(), blocks, skipped, length);
            }
            into.position(into.position() + length);
        }
    }
}
