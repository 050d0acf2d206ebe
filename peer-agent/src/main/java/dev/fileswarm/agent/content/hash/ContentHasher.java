package dev.fileswarm.agent.content.hash;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.LongFunction;

/** Hashes whole files, on every core, and notices when one changes meanwhile. */
public final class ContentHasher {
    private ContentHasher() {}

    /**
     * Hashes a plain file.
     *
     * @param layoutOf chooses the layout for the file's size, as {@link ChunkLayout#standard} does
     * @throws FileChangingException if the file changed while it was read
     */
    public static HashedFile hash(Path file, LongFunction<ChunkLayout> layoutOf, HashProgress progress)
            throws IOException, InterruptedException {
        return hash(file, layoutOf, progress, false);
    }

    /** As {@link #hash}, with the SHA-1 that older tools know. */
    public static HashedFile hashWithSha1(Path file, LongFunction<ChunkLayout> layoutOf, HashProgress progress)
            throws IOException, InterruptedException {
        return hash(file, layoutOf, progress, true);
    }

    private static HashedFile hash(
            Path file, LongFunction<ChunkLayout> layoutOf, HashProgress progress, boolean withSha1)
            throws IOException, InterruptedException {
        ChangeGuard guard = ChangeGuard.before(file);
        long sizeBytes = guard.stamp().sizeBytes();
        ChunkLayout layout = layoutOf.apply(sizeBytes);
        if (layout.sizeBytes() != sizeBytes) {
            throw new IllegalArgumentException("a layout of " + layout.sizeBytes() + " bytes for " + sizeBytes);
        }
        byte[] chunkHashes;
        Optional<String> sha1;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            BlockReader reader = Holes.of(file, sizeBytes).addTo((into, offset) -> readFully(channel, into, offset));
            if (withSha1) {
                Sha1Follower follower = new Sha1Follower(reader, progress);
                chunkHashes = follower.hashChunks(layout);
                sha1 = Optional.of(follower.finish());
            } else {
                chunkHashes = ChunkHasher.hash(layout, ChunkSet.all(layout.chunkCount()), reader, progress);
                sha1 = Optional.empty();
            }
            boolean isMadeUp = sizeBytes == 0 && channel.read(ByteBuffer.allocate(1)) > 0 && channel.size() == 0;
            if (isMadeUp) throw new MadeUpFileException(file);
        } catch (EOFException e) {
            if (Files.exists(file) && Files.size(file) == sizeBytes) throw new MadeUpFileException(file);
            throw new FileChangingException(file); // it was cut
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            throw new InterruptedException("hashing " + file);
        }
        guard.after();
        ContentId content = new ContentId(MerkleTree.contentRoot(layout, chunkHashes), layout);
        return new HashedFile(content, new Manifest(content, chunkHashes), guard.stamp(), sha1);
    }

    static void readFully(FileChannel channel, ByteBuffer into, long offset) throws IOException {
        long at = offset;
        while (into.hasRemaining()) {
            int count = channel.read(into, at);
            if (count < 0) throw new EOFException("ends at " + at);
            at += count;
        }
    }
}
