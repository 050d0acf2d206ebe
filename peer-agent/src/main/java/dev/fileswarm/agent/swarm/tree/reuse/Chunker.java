package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SteadyFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Content-defined chunking after FastCDC (Xia et al., 2016), as docs/internals/tree-format.md specifies it. Cut points depend on the
 * bytes before them, so an insertion moves the later ones along with the data. For one thread.
 */
final class Chunker {
    static final int MIN_BYTES = 4 << 10;
    static final int MAX_BYTES = 64 << 10;

    /** Each span of a file is cut by itself, so that a large file can use every core. */
    static final long SPAN_BYTES = 256 << 20;

    /** Up to this length a cut needs {@link #STRICT_MASK}, which keeps most lengths near it. */
    private static final int NORMAL_BYTES = 12 << 10;

    private static final long STRICT_MASK = -1L << (Long.SIZE - 14);
    private static final long LOOSE_MASK = -1L << (Long.SIZE - 12);
    private static final long[] GEAR = gearTable();

    /** Zeros contain no cut point, so a hole is cut at the greatest length. */
    private static final long ZEROS_FINGERPRINT = fingerprint(new byte[MAX_BYTES], 0, MAX_BYTES);

    /** Receives the pieces of a span in order. */
    interface Sink {
        void piece(long offset, int lengthBytes, long fingerprint) throws IOException;
    }

    /** A part of a file that is cut by itself. */
    record Span(Path file, Holes holes, long start, long end) {
        static Stream<Span> allOf(Path file, long sizeBytes) {
            Holes holes = Holes.of(file, sizeBytes);
            return LongStream.iterate(0, start -> start < sizeBytes, start -> start + SPAN_BYTES)
                    .mapToObj(start -> new Span(file, holes, start, Math.min(sizeBytes, start + SPAN_BYTES)));
        }
    }

    private final byte[] buffer = new byte[16 * MAX_BYTES];

    void cut(Span span, Sink sink) throws IOException {
        try (SteadyFile file = SteadyFile.openForReading(span.file())) {
            long bufferStart = 0;
            long bufferEnd = 0;
            for (long offset = span.start(); offset < span.end(); ) {
                int limit = (int) Math.min(MAX_BYTES, span.end() - offset);
                if (limit == MAX_BYTES && span.holes().covers(offset, MAX_BYTES)) {
                    sink.piece(offset, MAX_BYTES, ZEROS_FINGERPRINT);
                    offset += MAX_BYTES;
                    continue;
                }
                if (offset + limit > bufferEnd) {
                    bufferStart = offset;
                    bufferEnd = Math.min(span.end(), offset + buffer.length);
                    file.read(ByteBuffer.wrap(buffer, 0, (int) (bufferEnd - bufferStart)), bufferStart);
                }
                int start = (int) (offset - bufferStart);
                int length = lengthAt(buffer, start, limit);
                sink.piece(offset, length, fingerprint(buffer, start, length));
                offset += length;
            }
        }
    }

    private static int lengthAt(byte[] bytes, int start, int limit) {
        long hash = 0;
        int at = start + MIN_BYTES;
        for (int end = start + Math.min(limit, NORMAL_BYTES); at < end; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xFF];
            if ((hash & STRICT_MASK) == 0) return at + 1 - start;
        }
        for (int end = start + limit; at < end; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xFF];
            if ((hash & LOOSE_MASK) == 0) return at + 1 - start;
        }
        return limit;
    }

    /** Two checksums that processors compute in hardware. A collision only costs fetching the chunk. */
    private static long fingerprint(byte[] bytes, int start, int length) {
        CRC32C high = new CRC32C();
        CRC32 low = new CRC32();
        high.update(bytes, start, length);
        low.update(bytes, start, length);
        return (high.getValue() << Integer.SIZE) | low.getValue();
    }

    private static long[] gearTable() {
        StreamHasher sha256 = new StreamHasher(); // the id of less than a block is its SHA-256
        long[] table = new long[256];
        for (int value = 0; value < table.length; value++) {
            sha256.update(new byte[] {(byte) value}, 0, 1);
            table[value] = Locations.keyOf(sha256.finish());
        }
        return table;
    }
}
