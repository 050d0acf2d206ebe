package dev.fileswarm.agent.base.model;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The bytes of a content from {@code start} up to {@code end}. It is never empty. */
@NullMarked
public record ByteSpan(long start, long end) {
    public ByteSpan {
        if (start < 0 || end <= start) throw new IllegalArgumentException("no bytes from " + start + " to " + end);
    }

    public static ByteSpan of(ChunkLayout layout, ChunkIndex chunk) {
        return new ByteSpan(layout.chunkOffset(chunk), layout.chunkOffset(chunk) + layout.chunkLength(chunk));
    }

    public ByteSpan shifted(long bytes) {
        return new ByteSpan(start + bytes, end + bytes);
    }

    public long lengthBytes() {
        return end - start;
    }

    /** The numbers of the chunks that it overlaps. */
    public IntStream chunks(ChunkLayout layout) {
        return IntStream.rangeClosed(
                layout.chunkAt(start).value(), layout.chunkAt(end - 1).value());
    }
}
