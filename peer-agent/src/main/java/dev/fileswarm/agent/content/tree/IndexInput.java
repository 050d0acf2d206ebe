package dev.fileswarm.agent.content.tree;

import java.io.IOException;

/** Buffered reading of an index's bytes and varints from a given offset. Not thread-safe. */
final class IndexInput {
    /** Eight groups of seven bits hold every size. */
    private static final int MAX_VARINT_BITS = 56;

    private final PositionalFile file;
    private final byte[] buffer;
    private long bufferOffset;
    private int position;
    private int limit;

    IndexInput(PositionalFile file, long offset, int bufferBytes) {
        this.file = file;
        this.buffer = new byte[bufferBytes];
        this.bufferOffset = offset;
    }

    /** The offset of the next byte. */
    long offset() {
        return bufferOffset + position;
    }

    int readByte() throws IOException {
        if (position == limit) fill();
        return Byte.toUnsignedInt(buffer[position++]);
    }

    void readFully(byte[] into, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (position == limit) fill();
            int count = Math.min(length - done, limit - position);
            System.arraycopy(buffer, position, into, offset + done, count);
            position += count;
            done += count;
        }
    }

    /** Reads an unsigned LEB128 number, which must be in its shortest form. */
    long readVarint() throws IOException {
        long value = 0;
        for (int shift = 0; shift < MAX_VARINT_BITS; shift += 7) {
            int group = readByte();
            if (group == 0 && shift > 0) throw new InvalidIndexException("a number is not in its shortest form");
            value |= (long) (group & 0x7f) << shift;
            if (group < 0x80) return value;
        }
        throw new InvalidIndexException("a number is longer than 8 bytes");
    }

    private void fill() throws IOException {
        bufferOffset += limit;
        position = 0;
        limit = file.readBuffered(bufferOffset, buffer);
        if (limit == 0) throw new InvalidIndexException("it ends before its last entry is complete");
    }
}
