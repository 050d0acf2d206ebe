package dev.fileswarm.agent.content.tree.scan;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The cut list as docs/internals/tree-format.md words it, with no code from the agent. */
final class SequentialCuts {
    static final long SPAN_BYTES = 256 << 20;

    private SequentialCuts() {}

    static byte[] of(List<Path> largeFiles) throws Exception {
        long[] gear = new long[256];
        for (int value = 0; value < gear.length; value++)
            gear[value] = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(new byte[] {(byte) value}))
                    .getLong();
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(list);
        out.writeBytes("FSCUTS\1");
        byte[] piece = new byte[65_536];
        for (Path path : largeFiles) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                for (long offset = 0; offset < file.length(); ) {
                    int limit = (int)
                            Math.min(piece.length, Math.min(file.length() - offset, SPAN_BYTES - offset % SPAN_BYTES));
                    file.seek(offset);
                    file.readFully(piece, 0, limit);
                    int length = lengthOf(piece, limit, gear);
                    out.writeShort(length - 1);
                    for (Checksum checksum : List.of(new CRC32C(), new CRC32())) {
                        checksum.update(piece, 0, length);
                        out.writeInt((int) checksum.getValue());
                    }
                    offset += length;
                }
            }
        }
        return list.toByteArray();
    }

    private static int lengthOf(byte[] piece, int limit, long[] gear) {
        long hash = 0;
        for (int k = 4096; k < limit; k++) {
            hash = 2 * hash + gear[piece[k] & 0xFF];
            if (Long.numberOfLeadingZeros(hash) >= (k < 12_288 ? 14 : 12)) return k + 1;
        }
        return limit;
    }
}
