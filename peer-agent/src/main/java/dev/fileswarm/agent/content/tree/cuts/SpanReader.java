package dev.fileswarm.agent.content.tree.cuts;

import dev.fileswarm.agent.content.hash.BlockReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a span in order, one window at a time, and passes it through a chunker. Holes are not read. For one thread at a time. */
public final class SpanReader {
    /** Large enough for a disk, and small enough for the processor's cache. */
    public static final int WINDOW_BYTES = 1 << 20;

    /** Limits the block hashes that a caller holds for one window. */
    private static final int MAX_HOLE_BYTES = 32 * WINDOW_BYTES;

    /** A range of the file. Unless it is a hole, its bytes are in the buffer. */
    public record Window(long offset, int lengthBytes, boolean isHole) {}

    private final BlockReader file;
    private final long end;
    private final @Nullable Chunker chunker;
    private long offset;

    public SpanReader(BlockReader file, Span span, @Nullable Chunker chunker) {
        this.file = file;
        this.offset = span.start();
        this.end = span.end();
        this.chunker = chunker;
    }

    public boolean hasNext() {
        return offset < end;
    }

    /** Reads the next window into a buffer of {@link #WINDOW_BYTES}. A hole's length is a multiple of that size. */
    public Window next(ByteBuffer buffer) throws IOException {
        int holeBytes = holeBytes();
        Window window = new Window(
                offset, holeBytes > 0 ? holeBytes : (int) Math.min(WINDOW_BYTES, end - offset), holeBytes > 0);
        if (window.isHole()) {
            if (chunker != null) chunker.updateWithZeros(holeBytes);
        } else {
            file.read(buffer.clear().limit(window.lengthBytes()), offset);
            buffer.flip();
            if (chunker != null) chunker.update(buffer.slice());
        }
        offset += window.lengthBytes();
        return window;
    }

    private int holeBytes() {
        long limit = Math.min(MAX_HOLE_BYTES, end - offset);
        int length = 0;
        while (length + WINDOW_BYTES <= limit && file.holes().covers(offset + length, WINDOW_BYTES))
            length += WINDOW_BYTES;
        return length;
    }
}
