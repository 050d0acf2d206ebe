package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyCheck;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.ProvenFiles;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The body that a version without one would have, computed from the files of a whole copy. An archive stores that, so that small files
 * share objects. Thread-safe.
 */
public final class ComputedBody implements ContentSource, Closeable {
    private final TreeIndex index;
    private final Path root;
    private final Path hashFile;
    private final BlockHashFile hashes;
    private final Manifest manifest;

    /** Reads all files, and fails unless they have their ids. The block hashes go to a file that does not exist yet. */
    public ComputedBody(SharedTree copy, TreeIndex index, Path hashFile) throws IOException, InterruptedException {
        this.index = index;
        this.root = copy.root();
        this.hashFile = hashFile;
        this.hashes = BlockHashFile.open(hashFile);
        try {
            TreeSeeder.hashFiles(index, root, hashes, HashProgress.NONE);
            BodyCheck.verify(index, root, hashes, PathFilter.ALL, new ProvenFiles(), HashProgress.NONE);
            this.manifest = hashes.computeManifest(index.body().layout(), HashProgress.NONE);
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    @Override
    public ContentId content() {
        return manifest.content();
    }

    @Override
    public ChunkSet held() {
        return ChunkSet.all(content().chunkCount());
    }

    /** The caller verifies what it reads, since a file may have changed. */
    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        TreeSeeder.readBody(index, root, into, content().layout().offsetOf(run));
    }

    @Override
    public byte[] chunkHashes(int first, int count) {
        return manifest.slice(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        return hashes.read(content().layout().chunkOffset(chunk) / ChunkLayout.BLOCK_BYTES + first, count);
    }

    @Override
    public void close() throws IOException {
        hashes.close();
        Files.deleteIfExists(hashFile);
    }
}
