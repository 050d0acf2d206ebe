package dev.fileswarm.agent.content.hash;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Computes standard-layout content ids from bytes that arrive in order. Reusable; not thread-safe. */
@NullMarked
public final class StreamHasher {
    private static final int FIRST_READ_BYTES = 8 << 10;
    private static final int READ_BYTES = 4 * ChunkLayout.BLOCK_BYTES;

    private final Sha256 block = new Sha256();
    private final MerkleBuilder tree = new MerkleBuilder();
    private final byte[] leaf = new byte[Digest.BYTES];

    /** Starts small, since many hashers serve for one small file, or read none. */
    private byte[] buffer = {};

    private long sizeBytes;

    public void update(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            int room = ChunkLayout.BLOCK_BYTES - (int) (sizeBytes % ChunkLayout.BLOCK_BYTES);
            int count = Math.min(room, length - done);
            block.update(bytes, offset + done, count);
            done += count;
            sizeBytes += count;
            if (count == room) endBlock();
        }
    }

    /** Returns the id of the bytes since the last call, and starts over. */
    public ContentId finish() {
        if (sizeBytes % ChunkLayout.BLOCK_BYTES != 0) endBlock();
        ContentId content = new ContentId(tree.finish(), ChunkLayout.standard(sizeBytes));
        sizeBytes = 0;
        return content;
    }

    /** Hashes a whole file on the calling thread. After a failure the hasher must be discarded. */
    public ContentId hash(Path file, LinkOption... options) throws IOException {
        try (InputStream in = Files.newInputStream(file, options)) {
            if (buffer.length == 0) buffer = new byte[FIRST_READ_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                update(buffer, 0, count);
                if (count == FIRST_READ_BYTES && buffer.length < READ_BYTES) buffer = new byte[READ_BYTES];
            }
        }
        return finish();
    }

    private void endBlock() {
        block.finish(leaf, 0);
        tree.add(leaf);
    }
}
