package dev.fileswarm.agent.content.tree.cuts;

import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Content-defined chunking of one {@link Span} after FastCDC (Xia et al., 2016), as docs/internals/tree-format.md specifies it. Cut points
 * depend on the bytes before them, so an insertion moves the later ones along with the data. For one thread at a time.
 */
public final class Chunker {
    static final int MIN_BYTES = 4 << 10;
    private static final int MAX_BYTES = 64 << 10;

    /** Up to this length a cut needs {@link #STRICT_MASK}, which keeps most lengths near it. */
    private static final int NORMAL_BYTES = 12 << 10;

    private static final long STRICT_MASK = -1L << (Long.SIZE - 14);
    private static final long LOOSE_MASK = -1L << (Long.SIZE - 12);
    private static final long[] GEAR = gearTable();
    private static final byte[] ZEROS = new byte[MAX_BYTES];
    private static final long ZEROS_FINGERPRINT =
            new Fingerprint().update(ZEROS, 0, MAX_BYTES).finish();

    /** Receives the pieces of a span in order. */
    public interface Sink {
        void piece(long fileOffset, int lengthBytes, long fingerprint) throws IOException;
    }

    private final long spanEnd;
    private final Sink sink;

    /** The search runs on a copy. On a buffer, the JIT often leaves the access checks in the loop, which halves its speed. */
    private final byte[] copy = new byte[16 << 10];

    // The unfinished piece.
    private final Fingerprint fingerprint = new Fingerprint();
    private long pieceStart;
    private int pieceBytes;
    private long gearHash;

    public Chunker(Span span, Sink sink) {
        this.pieceStart = span.start();
        this.spanEnd = span.end();
        this.sink = sink;
    }

    /** Consumes the next bytes of the span. The pieces do not depend on how the bytes are divided among calls. */
    public void update(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int length = Math.min(bytes.remaining(), copy.length);
            bytes.get(copy, 0, length);
            for (int at = 0; at < length; ) at += extendPiece(copy, at, length);
        }
    }

    /** Consumes a hole. Zeros contain no cut point, so they are cut at the greatest length without a search. */
    public void updateWithZeros(long countBytes) throws IOException {
        for (long left = countBytes; left > 0; ) {
            if (pieceBytes == 0 && left >= MAX_BYTES) {
                endPiece(MAX_BYTES, ZEROS_FINGERPRINT);
                left -= MAX_BYTES;
            } else {
                left -= extendPiece(ZEROS, 0, (int) Math.min(left, MAX_BYTES));
            }
        }
    }

    /** Consumes bytes up to the end of the piece or of the range, and returns their number. */
    private int extendPiece(byte[] bytes, int from, int to) throws IOException {
        int start = from - pieceBytes; // negative if the piece began in an earlier range
        int limit = Math.min(to, start + MAX_BYTES);
        int cut = findCut(bytes, Math.max(from, start + MIN_BYTES), Math.min(limit, start + NORMAL_BYTES), STRICT_MASK);
        if (cut < 0) cut = findCut(bytes, Math.max(from, start + NORMAL_BYTES), limit, LOOSE_MASK);
        int count = (cut < 0 ? limit : cut) - from;
        fingerprint.update(bytes, from, count);
        pieceBytes += count;
        if (cut >= 0 || pieceBytes == MAX_BYTES || pieceStart + pieceBytes == spanEnd)
            endPiece(pieceBytes, fingerprint.finish());
        return count;
    }

    /** Returns the index after the first cut point in the range, or -1. */
    private int findCut(byte[] bytes, int from, int to, long mask) {
        long hash = gearHash;
        for (int at = from; at < to; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xFF];
            if ((hash & mask) == 0) return at + 1;
        }
        gearHash = hash;
        return -1;
    }

    private void endPiece(int lengthBytes, long pieceFingerprint) throws IOException {
        sink.piece(pieceStart, lengthBytes, pieceFingerprint);
        pieceStart += lengthBytes;
        pieceBytes = 0;
        gearHash = 0;
    }

    private static long[] gearTable() {
        MessageDigest sha256 = Digest.newSha256();
        long[] table = new long[256];
        Arrays.setAll(
                table,
                value -> ByteBuffer.wrap(sha256.digest(new byte[] {(byte) value}))
                        .getLong());
        return table;
    }

    /** Two checksums that processors compute in hardware. A collision only costs fetching the chunk. */
    private static final class Fingerprint {
        private final CRC32C high = new CRC32C();
        private final CRC32 low = new CRC32();

        Fingerprint update(byte[] bytes, int from, int count) {
            high.update(bytes, from, count);
            low.update(bytes, from, count);
            return this;
        }

        long finish() {
            long value = (high.getValue() << Integer.SIZE) | low.getValue();
            high.reset();
            low.reset();
            return value;
        }
    }
}
