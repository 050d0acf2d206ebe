package dev.fileswarm.agent.content.tree.scan;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;

/** Reads the header of a little-endian GGUF file of version 2 or 3: metadata, then the shape and offset of each tensor. */
final class GgufHeader {
    private static final int STRING = 8;
    private static final int ARRAY = 9;
    /** By the type of a metadata value. */
    private static final int[] VALUE_BYTES = {1, 1, 2, 2, 4, 4, 4, 1, 0, 0, 8, 8, 8};
    /** By the type of a tensor, rounded down. Any other type takes at least one bit. */
    private static final Map<Integer, Integer> ELEMENT_BITS =
            Map.of(0, 32, 1, 16, 2, 4, 8, 8, 12, 4, 13, 5, 14, 6, 30, 16);

    private final DataInputStream in;
    private long position;

    GgufHeader(DataInputStream in) {
        this.in = in;
    }

    /** Returns a lower bound for the size of the whole file; 0 if the header is not understood. */
    long minFileBytes() throws IOException {
        skip(2 * Integer.BYTES); // magic number and version
        long tensors = readLong();
        for (long values = readLong(); values > 0; values--) {
            skip(readLong()); // the key
            if (!skipValue()) return 0;
        }
        long dataBytes = 0;
        for (; tensors > 0; tensors--) {
            skip(readLong()); // the name
            long elements = 1;
            for (int dimensions = readInt(); dimensions > 0; dimensions--) elements *= readLong();
            long tensorBytes = elements * ELEMENT_BITS.getOrDefault(readInt(), 1) / Byte.SIZE;
            dataBytes = Math.max(dataBytes, readLong() + tensorBytes);
        }
        return position + dataBytes;
    }

    /** Returns false for an unknown type or a nested array. */
    private boolean skipValue() throws IOException {
        int type = readInt();
        long count = 1;
        if (type == ARRAY) {
            type = readInt();
            count = readLong();
        }
        if (type < 0 || type >= VALUE_BYTES.length || type == ARRAY) return false;
        if (type == STRING) {
            for (; count > 0; count--) skip(readLong());
        } else {
            skip(count * VALUE_BYTES[type]);
        }
        return true;
    }

    private int readInt() throws IOException {
        position += Integer.BYTES;
        return Integer.reverseBytes(in.readInt());
    }

    private long readLong() throws IOException {
        position += Long.BYTES;
        return Long.reverseBytes(in.readLong());
    }

    private void skip(long bytes) throws IOException {
        position += bytes;
        in.skipNBytes(bytes);
    }
}
