package dev.fileswarm.agent.content.hash;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Hashes runs of blocks. For one thread at a time; borrowed from a pool, because its buffer is costly to make. */
public final class BlockHasher implements AutoCloseable {
    /** Bytes read at a time: few system calls, and a buffer that stays in the processor's cache. */
    private static final int READ_BYTES = 32 * ChunkLayout.BLOCK_BYTES;

    /** Lanes take as long for one block as for all, and that is about as long as two take without them. */
    private static final int WORTH_LANES_BYTES = 3 * ChunkLayout.BLOCK_BYTES;

    private static final BlockingQueue<BlockHasher> IDLE = new ArrayBlockingQueue<>(16);

    private final Sha256 sha256 = new Sha256();

    /** Null while blocks were hashed one after the other. */
    private LaneSha256 lanes;

    private ByteBuffer buffer;

    BlockHasher() {}

    /** Borrows one until it is closed. */
    public static BlockHasher borrow() {
        BlockHasher idle = IDLE.poll();
        return idle != null ? idle : new BlockHasher();
    }

    /** Tells that so many bytes are about to be hashed: for much, a faster way is looked for meanwhile. */
    public static void expect(long bytes) {
        LaneTrial.expect(bytes);
    }

    /**
     * Hashes the blocks that remain in {@code data}, the last of which may be shorter, and takes them from it.
     *
     * @param into receives 32 bytes a block from {@code offset} on
     */
    public void hash(ByteBuffer data, byte[] into, int offset) {
        hash(data, LaneTrial.isWon(), into, offset);
    }

    void hash(ByteBuffer data, boolean useLanes, byte[] into, int offset) {
        int at = offset;
        while (useLanes && data.remaining() >= WORTH_LANES_BYTES) {
            if (lanes == null) lanes = new LaneSha256();
            int count = Math.min(data.remaining() / ChunkLayout.BLOCK_BYTES, LaneSha256.LANES);
            lanes.hash(data, count, into, at);
            at += count * Digest.BYTES;
        }
        int limit = data.limit();
        for (; data.position() < limit; at += Digest.BYTES) {
            data.limit(Math.min(limit, data.position() + ChunkLayout.BLOCK_BYTES));
            sha256.hash(data, into, at);
        }
        data.limit(limit);
    }

    /** Hashes the blocks in {@code lengthBytes} from {@code offset} on; {@code into} receives 32 bytes a block. */
    public void hash(BlockReader reader, long offset, long lengthBytes, byte[] into) throws IOException {
        if (buffer == null) buffer = ByteBuffer.allocateDirect(READ_BYTES);
        for (long done = 0; done < lengthBytes; done += READ_BYTES) {
            int length = (int) Math.min(READ_BYTES, lengthBytes - done);
            int at = Math.toIntExact(done / ChunkLayout.BLOCK_BYTES * Digest.BYTES);
            if (reader.holes().covers(offset + done, length)) {
                byte[] zeros = Zeros.blockHashes(length);
                System.arraycopy(zeros, 0, into, at, zeros.length);
            } else {
                reader.read(buffer.clear().limit(length), offset + done);
                hash(buffer.flip(), into, at);
            }
        }
    }

    /** Returns the hashes of a run of blocks, 32 bytes each. */
    public static byte[] hashesOf(BlockReader reader, ChunkLayout layout, BlockRun run) throws IOException {
        byte[] hashes = new byte[Math.multiplyExact(run.blockCount(), Digest.BYTES)];
        try (BlockHasher hasher = borrow()) {
            hasher.hash(reader, layout.offsetOf(run), layout.lengthOf(run), hashes);
        }
        return hashes;
    }

    Sha256 sha256() {
        return sha256;
    }

    @Override
    public void close() {
        sha256.reset(); // a failure may have left half a block in it
        IDLE.offer(this);
    }
}
