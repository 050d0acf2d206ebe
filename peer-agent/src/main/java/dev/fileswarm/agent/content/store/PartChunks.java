package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.TimeSpent;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.ChunkHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.hash.Zeros;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** The chunks of an unfinished file: what came, what of it is verified. Thread-safe. */
final class PartChunks {
    private final ChunkLayout layout;
    private final PartData file;
    private final PartMap map;

    /** Chunks that are neither held nor untouched. */
    private final ConcurrentMap<ChunkIndex, ChunkProgress> coming = new ConcurrentHashMap<>();

    /** Guarded by itself. A chunk is added before it leaves {@code coming}. */
    private final ChunkSet held;

    private final TimeSpent hashing = new TimeSpent(Clock.system());
    private final TimeSpent writing = new TimeSpent(Clock.system());

    PartChunks(ChunkLayout layout, PartData file, PartMap map) {
        this.layout = layout;
        this.file = file;
        this.map = map;
        this.held = ChunkSet.none(layout.chunkCount());
    }

    ChunkSet held() {
        synchronized (held) {
            return held.copy();
        }
    }

    boolean isHeld(ChunkIndex chunk) {
        synchronized (held) {
            return held.contains(chunk);
        }
    }

    /** Chunks of which some blocks have come. */
    ChunkSet partial() {
        ChunkSet partial = ChunkSet.none(layout.chunkCount());
        coming.forEach((chunk, progress) -> {
            if (!progress.isEmpty()) partial.add(chunk);
        });
        return partial;
    }

    WorkTimes workTimes() {
        return new WorkTimes(hashing.nanos(), writing.nanos());
    }

    /** Takes over chunks that an earlier run verified and that were on the disk since. */
    void trust(ChunkSet chunks) {
        synchronized (held) {
            held.addAll(chunks);
        }
    }

    /** Lets the map say that every block may have come. */
    void claimAll() throws IOException {
        for (int index = 0; index < layout.chunkCount(); index++) claim(new ChunkIndex(index));
    }

    private void claim(ChunkIndex chunk) throws IOException {
        BitSet all = new BitSet();
        all.set(0, layout.blockCount(chunk));
        map.keepBlocks(wholeOf(chunk), all);
    }

    /** Holds a chunk whose bytes are in place, if these hashes of its blocks are right. */
    boolean adopt(ChunkIndex chunk, byte[] blockHashes, Manifest manifest) throws IOException {
        if (!MerkleTree.chunkHash(layout, blockHashes.clone()).equals(manifest.hashOf(chunk))) return false;
        file.verified(chunk, blockHashes);
        claim(chunk);
        hold(chunk);
        return true;
    }

    /**
     * Holds the chunks of zeros without writing them. Returns whether there were any.
     *
     * @param isBlank whether the data is known to be zeros there; otherwise it is read
     */
    boolean holdZeros(Manifest manifest, boolean isBlank, HashProgress progress)
            throws IOException, InterruptedException {
        ChunkSet zeros = Zeros.chunksOf(manifest);
        zeros.removeAll(held());
        zeros.removeAll(partial());
        for (int index : zeros.indexes().toArray()) {
            ChunkIndex chunk = new ChunkIndex(index);
            long lengthBytes = layout.chunkLength(chunk);
            if (!file.reserveHole(layout.chunkOffset(chunk), lengthBytes)) zeros.remove(chunk);
            else if (isBlank) adopt(chunk, Zeros.blockHashes(lengthBytes), manifest);
            else claim(chunk);
        }
        if (!isBlank && !zeros.isEmpty()) check(zeros, manifest, progress);
        return !zeros.isEmpty();
    }

    /** Takes over blocks that an earlier run wrote. */
    void resume(ChunkIndex chunk, BitSet blocks) {
        coming.put(chunk, new ChunkProgress(layout.blockCount(chunk), blocks));
    }

    /** Holds those of the chunks that are right; the blocks of the others are to come again. */
    void check(ChunkSet chunks, Manifest manifest, HashProgress progress) throws IOException, InterruptedException {
        byte[] hashes = ChunkHasher.hash(layout, chunks, file::read, progress);
        for (int index : chunks.indexes().toArray()) {
            ChunkIndex chunk = new ChunkIndex(index);
            boolean isRight = manifest.hashOf(chunk).matches(hashes, index * Digest.BYTES);
            if (isRight) hold(chunk);
            else map.keepBlocks(wholeOf(chunk), new BitSet());
        }
    }

    /** @param written gets the blocks that were written */
    Accepted accept(BlockRun run, ByteBuffer data, BitSet written, Manifest manifest, Runnable beforeCounting)
            throws IOException {
        ChunkProgress progress = coming.computeIfAbsent(run.chunk(), this::begin);
        if (progress == null) return Accepted.DUPLICATE;
        BitSet claimed = progress.claim(run);
        if (claimed.isEmpty()) return Accepted.DUPLICATE;
        try {
            write(run, claimed, data, progress.leaves());
        } catch (IOException | RuntimeException | Error e) {
            progress.release(claimed);
            throw e;
        }
        beforeCounting.run();
        written.or(claimed);
        boolean isComplete = progress.written(claimed);
        keepBlocks(progress, run);
        return isComplete ? verify(run.chunk(), progress, claimed, manifest) : Accepted.INCOMPLETE;
    }

    private ChunkProgress begin(ChunkIndex chunk) {
        return isHeld(chunk) ? null : new ChunkProgress(layout.blockCount(chunk), new BitSet());
    }

    /** Hashes and writes the claimed blocks of the run, neighbours at a time. */
    private void write(BlockRun run, BitSet claimed, ByteBuffer data, byte[] leaves) throws IOException {
        for (int first = claimed.nextSetBit(0); first >= 0; ) {
            int end = claimed.nextClearBit(first);
            BlockRun part = new BlockRun(run.chunk(), first, end - first);
            int skippedBytes = (first - run.firstBlock()) * ChunkLayout.BLOCK_BYTES;
            ByteBuffer bytes = data.slice(data.position() + skippedBytes, Math.toIntExact(layout.lengthOf(part)));
            if (leaves != null) hash(bytes.duplicate(), leaves, first * Digest.BYTES);
            onDisk(() -> file.write(bytes, layout.offsetOf(part)));
            first = claimed.nextSetBit(end);
        }
    }

    private void hash(ByteBuffer blocks, byte[] leaves, int offset) {
        hashing.begin();
        try (BlockHasher hasher = BlockHasher.borrow()) {
            hasher.hash(blocks, leaves, offset);
        } finally {
            hashing.end();
        }
    }

    private void keepBlocks(ChunkProgress progress, BlockRun run) throws IOException {
        onDisk(() -> progress.whileSteady(written -> map.keepBlocks(run, written)));
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    private void onDisk(DiskWork work) throws IOException {
        writing.begin();
        try {
            work.run();
        } finally {
            writing.end();
        }
    }

    private Accepted verify(ChunkIndex chunk, ChunkProgress progress, BitSet lastBlocks, Manifest manifest)
            throws IOException {
        Digest expected = manifest.hashOf(chunk);
        boolean isRight;
        try {
            byte[] leaves = progress.leaves();
            isRight = leaves != null
                    ? MerkleTree.chunkHash(layout, leaves.clone()).equals(expected)
                    : expected.matches(readBack(chunk), chunk.value() * Digest.BYTES);
            if (isRight && leaves != null) file.verified(chunk, leaves);
            if (isRight) file.completed(chunk);
        } catch (IOException | RuntimeException | Error e) {
            progress.unread(lastBlocks);
            throw e;
        }
        if (!isRight) {
            progress.corrupt();
            return Accepted.CORRUPT;
        }
        progress.verified();
        hold(chunk);
        return Accepted.VERIFIED;
    }

    void release(ChunkSet chunks) {
        synchronized (held) {
            held.removeAll(chunks);
        }
    }

    private void hold(ChunkIndex chunk) {
        synchronized (held) {
            held.add(chunk);
        }
        coming.remove(chunk);
    }

    private byte[] readBack(ChunkIndex chunk) throws IOException {
        ChunkSet single = ChunkSet.none(layout.chunkCount());
        single.add(chunk);
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return ChunkHasher.hash(layout, single, file::read, HashProgress.NONE);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    void expectGaps(ChunkIndex chunk) {
        ChunkProgress progress = coming.computeIfAbsent(chunk, this::begin);
        if (progress != null) progress.dropLeaves();
    }

    BitSet missingBlocks(ChunkIndex chunk) {
        ChunkProgress progress = coming.computeIfAbsent(chunk, this::begin);
        return progress == null ? new BitSet() : progress.missing();
    }

    boolean isCorrupt(ChunkIndex chunk) {
        ChunkProgress progress = coming.get(chunk);
        return progress != null && progress.isCorrupt();
    }

    boolean isComplete(ChunkIndex chunk) {
        ChunkProgress progress = coming.get(chunk);
        return isHeld(chunk) || (progress != null && progress.isComplete());
    }

    void forget(ChunkIndex chunk, BitSet blocks) throws IOException {
        ChunkProgress progress = coming.computeIfAbsent(chunk, this::begin);
        if (progress == null)
            throw new IllegalStateException("chunk " + chunk + " is held, so nothing of it is forgotten");
        progress.forget(blocks);
        keepBlocks(progress, wholeOf(chunk));
    }

    BlockRun wholeOf(ChunkIndex chunk) {
        return new BlockRun(chunk, 0, layout.blockCount(chunk));
    }

    void read(BlockRun run, ByteBuffer into) throws IOException {
        file.read(into, layout.offsetOf(run));
    }

    /** The hashes of blocks as they lie on the disk. */
    byte[] blockHashes(BlockRun run) throws IOException {
        return BlockHasher.hashesOf(file::read, layout, run);
    }
}
