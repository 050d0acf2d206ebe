package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleBuilder;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The hashes of a body's 16 KiB blocks on disk, 32 bytes each in block order. Thread-safe, and unaffected by interrupts. */
public final class BlockHashFile implements Closeable {
    /** Hashes handled at a time where a range can be of any length. */
    private static final int BATCH_BLOCKS = 2048;

    /** The hashes of this much data are combined in milliseconds, which needs no progress. */
    private static final long UNREPORTED_BYTES = 1L << 30;

    private final Path path;
    private final PositionalFile file;

    private BlockHashFile(Path path, PositionalFile file) {
        this.path = path;
        this.file = file;
    }

    /** Opens the file for reading and writing, creating it if it is missing. */
    public static BlockHashFile open(Path path) throws IOException {
        return new BlockHashFile(path, PositionalFile.open(path));
    }

    public static BlockHashFile openReadOnly(Path path) throws IOException {
        return new BlockHashFile(path, PositionalFile.openReadOnly(path));
    }

    public void write(long firstBlock, byte[] hashes) throws IOException {
        if (hashes.length % Digest.BYTES != 0) {
            throw new IllegalArgumentException(hashes.length + " bytes are not a whole number of hashes");
        }
        file.write(firstBlock * Digest.BYTES, hashes);
    }

    /** Reads {@code count} hashes. Those that were never written are zeros. */
    public byte[] read(long firstBlock, int count) throws IOException {
        byte[] hashes = new byte[Math.multiplyExact(count, Digest.BYTES)];
        file.readBuffered(firstBlock * Digest.BYTES, hashes);
        return hashes;
    }

    public Cursor cursor() {
        return new Cursor();
    }

    /** Reads the hashes one by one from the start, through a buffer. Not thread-safe. */
    public final class Cursor {
        private byte[] batch = {};
        private long position;

        public Digest next() throws IOException {
            int offset = (int) (position % BATCH_BLOCKS) * Digest.BYTES;
            if (offset == 0) batch = read(position, BATCH_BLOCKS);
            position++;
            return Digest.of(batch, offset);
        }
    }

    /** Copies a range of hashes from another body's file. */
    public void copyFrom(BlockHashFile source, long sourceBlock, long firstBlock, long count) throws IOException {
        for (long done = 0; done < count; done += BATCH_BLOCKS) {
            write(firstBlock + done, source.read(sourceBlock + done, (int) Math.min(BATCH_BLOCKS, count - done)));
        }
    }

    /**
     * The body's manifest, proven against its id.
     *
     * @throws IOException also if hashes are missing or wrong
     */
    public Manifest manifest(ContentId body) throws IOException {
        Manifest manifest = computeManifest(body.layout(), HashProgress.NONE);
        if (manifest.content().equals(body)) return manifest;
        throw new IOException("the block hashes in " + path + " are incomplete or damaged");
    }

    /** Computes the id and the manifest of a body from the stored hashes. Progress counts bytes of the body. */
    public Manifest computeManifest(ChunkLayout layout, HashProgress progress) throws IOException {
        ByteBuffer chunkHashes = ByteBuffer.allocate(layout.chunkCount() * Digest.BYTES);
        MerkleBuilder tree = new MerkleBuilder();
        for (int number = 0; number < layout.chunkCount(); number++) {
            ChunkIndex chunk = new ChunkIndex(number);
            long offset = layout.chunkOffset(chunk);
            if (offset >= UNREPORTED_BYTES) progress.hashed(offset, layout.sizeBytes());
            addTo(tree, offset / ChunkLayout.BLOCK_BYTES, layout.blockCount(chunk));
            tree.finish(MerkleTree.chunkHeight(layout)).writeTo(chunkHashes);
        }
        return new Manifest(
                new ContentId(MerkleTree.contentRoot(layout, chunkHashes.array()), layout), chunkHashes.array());
    }

    /**
     * The root of a large file's own id. Its whole blocks are the body's; a partial last block is not, because the body pads it.
     *
     * @param tail the file's bytes after its last whole block, possibly none
     */
    public Digest fileRoot(TreeEntry.File largeFile, byte[] tail) throws IOException {
        MerkleBuilder tree = new MerkleBuilder();
        addTo(tree, largeFile.bodyOffset() / ChunkLayout.BLOCK_BYTES, largeFile.sizeBytes() / ChunkLayout.BLOCK_BYTES);
        if (tail.length > 0) tree.add(Digest.newSha256().digest(tail));
        return tree.finish();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private void addTo(MerkleBuilder tree, long firstBlock, long count) throws IOException {
        for (long done = 0; done < count; done += BATCH_BLOCKS) {
            tree.add(read(firstBlock + done, (int) Math.min(BATCH_BLOCKS, count - done)));
        }
    }
}
