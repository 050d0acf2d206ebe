package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;

/** Computes the block hashes of a body that were not recorded when their chunk arrived. */
public final class BlockHashRepair {
    private BlockHashRepair() {}

    /** Hashes the given chunks on every core, and stores the hashes of their blocks. */
    public static void compute(
            BlockHashFile hashes, ContentId body, ChunkSet chunks, BlockReader reader, HashProgress listener)
            throws IOException, InterruptedException {
        ChunkLayout layout = body.layout();
        ProgressCounter progress = new ProgressCounter(layout.lengthOf(chunks), listener);
        ParallelTasks.run("block-hashes", chunks.stream().iterator(), () -> chunk -> {
            BlockRun blocks = new BlockRun(chunk, 0, layout.blockCount(chunk));
            hashes.write(firstBlock(body, chunk), BlockHasher.hashesOf(reader, layout, blocks));
            progress.add(layout.chunkLength(chunk));
        });
    }

    /** Recomputes the stored hashes that the manifest does not confirm. Returns false if the data itself is wrong. */
    static boolean repair(
            BlockHashFile hashes, Manifest manifest, ChunkSet chunks, BlockReader reader, HashProgress progress)
            throws IOException, InterruptedException {
        ChunkSet unconfirmed = unconfirmed(hashes, manifest, chunks);
        return unconfirmed.isEmpty() || rehash(hashes, manifest, unconfirmed, reader, progress);
    }

    /** Recomputes the hashes of the chunks, and returns whether the manifest confirms them. */
    static boolean rehash(
            BlockHashFile hashes, Manifest manifest, ChunkSet chunks, BlockReader reader, HashProgress progress)
            throws IOException, InterruptedException {
        compute(hashes, manifest.content(), chunks, reader, progress);
        return unconfirmed(hashes, manifest, chunks).isEmpty();
    }

    static long firstBlock(ContentId body, ChunkIndex chunk) {
        return body.layout().chunkOffset(chunk) / ChunkLayout.BLOCK_BYTES;
    }

    private static ChunkSet unconfirmed(BlockHashFile hashes, Manifest manifest, ChunkSet chunks) throws IOException {
        ChunkLayout layout = manifest.content().layout();
        ChunkSet unconfirmed = chunks.copy();
        for (int number : chunks.indexes().toArray()) {
            ChunkIndex chunk = new ChunkIndex(number);
            byte[] stored = hashes.read(firstBlock(manifest.content(), chunk), layout.blockCount(chunk));
            if (MerkleTree.chunkHash(layout, stored).equals(manifest.hashOf(chunk))) unconfirmed.remove(chunk);
        }
        return unconfirmed;
    }
}
