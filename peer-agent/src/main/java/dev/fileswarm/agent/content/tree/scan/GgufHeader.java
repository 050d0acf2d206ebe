package dev.fileswarm.agent.content.tree.scan;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads the header of a little-endian GGUF file of version 2 or 3: metadata, then the shape and offset of each tensor. */
final class GgufHeader {
    private static final int UINT32 = 4;
    private static final int STRING = 8;
    private static final int ARRAY = 9;
    /** By the type of a metadata value. */
    private static final int[] VALUE_BYTES = {1, 1, 2, 2, 4, 4, 4, 1, 0, 0, 8, 8, 8};
    /** A multiple of every type's block. */
    private static final int GROUP_ELEMENTS = 256;

    /** The size of a group by {@code ggml_type}, from F32 to Q1_0; 0 for the types that ggml has removed. */
    private static final int[] GROUP_BYTES = {
        1024, 512, 144, 160, 0, 0, 176, 192, 272, 288, 84, 110, 144, 176, 210, 292, 66, 74, 98, 50, 144, 110, 82, 136,
        256, 512, 1024, 2048, 2048, 56, 512, 0, 0, 0, 54, 66, 0, 0, 0, 136, 144, 36
    };

    private static final String ALIGNMENT_KEY = "general.alignment";

    private final DataInputStream in;
    private long position;
    private int alignment = 32;

    GgufHeader(DataInputStream in) {
        this.in = in;
    }

    /** Returns a lower bound for the size of the whole file; 0 if the header is not understood. */
    long minFileBytes() throws IOException {
        skip(2 * Integer.BYTES); // magic number and version
        long tensors = readLong();
        for (long values = readLong(); values > 0; values--) {
            boolean isAlignment = readsKey(ALIGNMENT_KEY);
            int type = readInt();
            if (isAlignment && type == UINT32) alignment = Math.max(1, readInt());
            else if (!skipValue(type)) return 0;
        }
        long dataBytes = 0;
        for (; tensors > 0; tensors--) {
            skip(readLong()); // the name
            long elements = 1;
            for (int dimensions = readInt(); dimensions > 0; dimensions--) elements *= readLong();
            long tensorBytes = elements * groupBytes(readInt()) / GROUP_ELEMENTS;
            dataBytes = Math.max(dataBytes, readLong() + tensorBytes);
        }
        return dataBytes == 0 ? position : Math.ceilDiv(position, alignment) * alignment + dataBytes;
    }

    /** A later type takes at least one bit for each element. */
    private static int groupBytes(int type) {
        return Math.max(GROUP_ELEMENTS / Byte.SIZE, type >= 0 && type < GROUP_BYTES.length ? GROUP_BYTES[type] : 0);
    }

    /** Consumes a key, and returns whether it is the given one. */
    private boolean readsKey(String key) throws IOException {
        long length = readLong();
        if (length != key.length()) {
            skip(length);
            return false;
        }
        position += length;
        return key.equals(new String(in.readNBytes(key.length()), StandardCharsets.US_ASCII));
    }

    /** Returns false for an unknown type or a nested array. */
    private boolean skipValue(int type) throws IOException {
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
