package dev.fileswarm.agent.content.hash;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/**
 * Computes a file's SHA-1 in step with its tree. SHA-1 needs the bytes in order, so it reads them again, but so soon after the tree that
 * they are still in the page cache. The progress that it passes on covers both.
 */
@NullMarked
final class Sha1Follower {
    private final ByteBuffer buffer = ByteBuffer.allocate(256 << 10);
    private final BlockReader file;
    private final HashProgress listener;
    private final MessageDigest digest;
    private long offset;

    Sha1Follower(BlockReader file, HashProgress listener) {
        this.file = file;
        this.listener = listener;
        try {
            this.digest = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }

    /** Hashes all chunks as {@link ChunkHasher} does, and follows it. */
    byte[] hashChunks(ChunkLayout layout) throws IOException, InterruptedException {
        try {
            return ChunkHasher.hash(layout, ChunkSet.all(layout.chunkCount()), file, this::catchUp);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the SHA-1 as 40 hex digits. */
    String finish() {
        return HexFormat.of().formatHex(digest.digest());
    }

    private void catchUp(long doneBytes, long totalBytes) {
        try {
            while (offset < doneBytes) {
                file.read(buffer.clear().limit((int) Math.min(buffer.capacity(), doneBytes - offset)), offset);
                offset += buffer.position();
                digest.update(buffer.flip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listener.hashed(doneBytes, totalBytes);
    }
}
