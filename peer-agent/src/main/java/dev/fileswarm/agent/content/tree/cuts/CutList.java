package dev.fileswarm.agent.content.tree.cuts;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The format of a tree's cut list: the lengths and fingerprints of the pieces of its large files, in index order. */
public final class CutList {

    static final byte[] HEADER = "FSCUTS\1".getBytes(StandardCharsets.US_ASCII);
    static final int PIECE_BYTES = Short.BYTES + Long.BYTES;

    /** Hears of the pieces of one file after the other. */
    public interface Visitor {

        void piece(TreeEntry.File file, long fileOffset, int lengthBytes, long fingerprint);
    }

    private CutList() {}

    /** No valid list for a body of this size is longer. */
    public static long maxSizeBytes(long bodySizeBytes) {
        return HEADER.length + 2 * PIECE_BYTES * Math.ceilDiv(bodySizeBytes, Chunker.MIN_BYTES);
    }

    static void writePiece(DataOutput out, int lengthBytes, long fingerprint) throws IOException {
        out.writeShort(lengthBytes - 1);
        out.writeLong(fingerprint);
    }

    /** Writes the list of one large file, which is that of a tree with only this file. */
    public static void writeOfFile(BlockReader file, long sizeBytes, Path list)
            throws IOException, InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocate(SpanReader.WINDOW_BYTES);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(list)))) {
            out.write(HEADER);
            for (Span span : Span.allOf(sizeBytes)) {
                if (Thread.interrupted()) throw new InterruptedException("cutting a file");
                SpanReader reader = new SpanReader(
                        file,
                        span,
                        new Chunker(span, (_, length, fingerprint) -> writePiece(out, length, fingerprint)));
                while (reader.hasNext()) reader.next(buffer);
            }
        }
    }

    /** Opens a list at its first record. */
    static DataInputStream open(Path list) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(list)));
        try {
            if (Arrays.equals(in.readNBytes(HEADER.length), HEADER)) return in;
            throw new IOException("unknown format of " + list);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Reads an untrusted list, and fails if it does not fit the index. */
    public static void read(Path list, TreeIndex index, Visitor visitor) throws IOException {
        read(list, index.largeFiles(), visitor);
    }

    /** The same for a list of these files. */
    public static void read(Path list, Iterable<TreeEntry.File> largeFiles, Visitor visitor) throws IOException {
        try (DataInputStream in = open(list)) {

            for (TreeEntry.File file : largeFiles) {
                for (long offset = 0; offset < file.sizeBytes(); ) {
                    int length = in.readUnsignedShort() + 1;
                    if (offset + length > file.sizeBytes()) throw new IOException(list + " does not fit its index");
                    visitor.piece(file, offset, length, in.readLong());
                    offset += length;
                }
            }
        }
    }
}
