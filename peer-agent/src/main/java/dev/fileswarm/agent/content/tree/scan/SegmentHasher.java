package dev.fileswarm.agent.content.tree.scan;

import static dev.fileswarm.protocol.content.ChunkLayout.BLOCK_BYTES;

import dev.fileswarm.agent.content.hash.BatchHasher;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.Digest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Reads segments, and stores their block hashes and their files' roots. For one thread, with one file open at a time. */
final class SegmentHasher {
    private static final int BUFFER_BYTES = 16 * BLOCK_BYTES;

    private final SourceFiles files;
    private final BlockHashFile blockHashes;
    private final BlockHashFile fileRoots;
    private final BatchHasher fileHasher = new BatchHasher();

    /** Bytes of the body that are not hashed yet, from a block border on. */
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    /** The small file that is being read. */
    private byte[] whole = new byte[BLOCK_BYTES];

    /** The block of the body at which the buffer starts. */
    private long nextBlock;

    /** @param fileRoots receives the root of each file's id, by file number */
    SegmentHasher(SourceFiles files, BlockHashFile blockHashes, BlockHashFile fileRoots) {
        this.files = files;
        this.blockHashes = blockHashes;
        this.fileRoots = fileRoots;
    }

    /** Reads and searches each file once, and hashes it twice, since its own blocks are not aligned with the body's. Returns the files' roots. */
    List<Digest> hashPack(Segment pack, SecretSearch secrets) throws IOException {
        nextBlock = pack.firstBlock();
        for (TreeEntry.File file : pack.files()) {
            int length = (int) file.sizeBytes();
            if (whole.length < length) whole = new byte[Integer.highestOneBit(length) * 2];
            try (SourceFiles.OpenFile in = files.open(file)) {
                in.read(ByteBuffer.wrap(whole, 0, length), 0);
            }
            fileHasher.add((into, offset) -> into.put(whole, (int) offset, into.remaining()), length);
            append(ByteBuffer.wrap(whole, 0, length));
            secrets.add(file, SecretText.in(whole, length));
        }
        List<Digest> roots = fileHasher.finish();
        storeRoots(pack, roots);
        flush(pack.paddingBytes());
        return roots;
    }

    private void append(ByteBuffer bytes) throws IOException {
        for (int done = 0; done < bytes.limit(); ) {
            if (!buffer.hasRemaining()) flush(0);
            int count = Math.min(buffer.remaining(), bytes.limit() - done);
            buffer.put(bytes.slice(done, count));
            done += count;
        }
    }

    /** Stores the roots of a segment's files, with one write for each run of consecutive numbers. Empty files leave gaps. */
    void storeRoots(Segment segment, List<Digest> roots) throws IOException {
        ByteArrayOutputStream run = new ByteArrayOutputStream();
        int firstNumber = segment.files().getFirst().number();
        for (int at = 0; at < roots.size(); at++) {
            int number = segment.files().get(at).number();
            if (number != firstNumber + run.size() / Digest.BYTES) {
                fileRoots.write(firstNumber, run.toByteArray());
                run.reset();
                firstNumber = number;
            }
            run.writeBytes(roots.get(at).toBytes());
        }
        fileRoots.write(firstNumber, run.toByteArray());
    }

    /** Reads the bytes after the last whole block of a large file. */
    byte[] readTail(Segment large) throws IOException {
        TreeEntry.File file = large.files().getFirst();
        byte[] tail = new byte[(int) (file.sizeBytes() % BLOCK_BYTES)];
        try (SourceFiles.OpenFile in = files.open(file)) {
            in.read(ByteBuffer.wrap(tail), file.sizeBytes() - tail.length);
        }
        return tail;
    }

    /** Completes a large file whose whole blocks are hashed, and returns its root. */
    Digest hashTail(Segment large, byte[] tail) throws IOException {
        TreeEntry.File file = large.files().getFirst();
        files.requireUnchanged(file);
        buffer.put(tail);
        nextBlock = large.firstBlock() + file.sizeBytes() / BLOCK_BYTES;
        flush(large.paddingBytes());
        Digest root = blockHashes.fileRoot(file, tail);
        fileRoots.write(file.number(), root.toBytes());
        return root;
    }

    /** Pads the buffer, stores its block hashes and empties it. */
    private void flush(int paddingBytes) throws IOException {
        int length = buffer.position() + paddingBytes;
        Arrays.fill(buffer.array(), buffer.position(), length, (byte) 0);
        int blocks = Math.ceilDiv(length, BLOCK_BYTES);
        byte[] hashes = new byte[blocks * Digest.BYTES];
        try (BlockHasher hasher = BlockHasher.borrow()) {
            hasher.hash(buffer.position(0).limit(length), hashes, 0);
        }
        blockHashes.write(nextBlock, hashes);
        buffer.clear();
        nextBlock += blocks;
    }
}
