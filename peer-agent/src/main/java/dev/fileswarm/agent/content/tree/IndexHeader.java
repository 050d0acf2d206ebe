package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The fixed-size start of an index. */
record IndexHeader(boolean isSingleFile, int entryCount, int fileCount, long totalFileBytes, ContentId body) {
    static final int BYTES = 64;

    private static final byte[] MAGIC = "FSTREE".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int SINGLE_FILE_FLAG = 1;

    /** Decodes a header. Its counts are claims until the entries have been read. */
    static IndexHeader decode(byte[] bytes) throws InvalidIndexException {
        if (!Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new InvalidIndexException("it does not start with \"FSTREE\"");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).position(MAGIC.length);
        int version = Byte.toUnsignedInt(in.get());
        if (version != VERSION) {
            throw new InvalidIndexException("it has format version " + version + ", and this Fileswarm reads version "
                    + VERSION + "; update Fileswarm");
        }
        int flags = Byte.toUnsignedInt(in.get());
        if ((flags & ~SINGLE_FILE_FLAG) != 0) throw new InvalidIndexException("it has the unknown flags " + flags);
        long entryCount = Integer.toUnsignedLong(in.getInt());
        if (entryCount > TreeLimits.MAX_ENTRIES) {
            throw new InvalidIndexException(
                    "it has " + entryCount + " entries, over the limit of " + TreeLimits.MAX_ENTRIES);
        }
        int fileCount = in.getInt();
        long totalFileBytes = in.getLong();
        return new IndexHeader(flags == SINGLE_FILE_FLAG, (int) entryCount, fileCount, totalFileBytes, decodeBody(in));
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .put(MAGIC)
                .put((byte) VERSION)
                .put((byte) (isSingleFile ? SINGLE_FILE_FLAG : 0))
                .putInt(entryCount)
                .putInt(fileCount)
                .putLong(totalFileBytes)
                .putLong(body.sizeBytes())
                .put(body.root().toBytes())
                .array();
    }

    private static ContentId decodeBody(ByteBuffer in) throws InvalidIndexException {
        try {
            ChunkLayout layout = ChunkLayout.standard(in.getLong());
            return new ContentId(Digest.read(in), layout);
        } catch (IllegalArgumentException e) {
            throw new InvalidIndexException("its body id is impossible: " + e.getMessage());
        }
    }
}
