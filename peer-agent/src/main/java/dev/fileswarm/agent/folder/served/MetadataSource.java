package dev.fileswarm.agent.folder.served;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.ChunkHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.Manifests;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.hash.UnprovenException;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.peer.selection.FetchOrder;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves the index, the cut list or the patch of a tree from a file in the home, which never changes. Thread-safe. */
public final class MetadataSource implements ContentSource {
    private final ContentId content;
    private final Path file;
    private final FetchOrder order;

    @GuardedBy("this")
    private @Nullable Manifest manifest;

    public MetadataSource(ContentId content, Path file) {
        this(content, file, FetchOrder.RAREST_FIRST);
    }

    private MetadataSource(ContentId content, Path file, FetchOrder order) {
        this.content = content;
        this.file = file;
        this.order = order;
    }

    MetadataSource(PatchFile patch) {
        this(patch.manifest().content(), patch.file(), FetchOrder.FRONT_FIRST);
        this.manifest = patch.manifest();
    }

    public Provider provider(Scope scope) {
        return new Provider(this, Provider.Reason.METADATA, scope);
    }

    /** Whether the file exists and has the content. */
    public boolean isIntact() throws IOException, InterruptedException {
        return Files.isRegularFile(file)
                && Files.size(file) == content.sizeBytes()
                && new StreamHasher().hash(file).equals(content);
    }

    /** Gives another file the content in one rename, unless it has it or this file is damaged. Creates no folder, and does not sync. */
    public void copyTo(Path target) throws IOException, InterruptedException {
        if (new MetadataSource(content, target).isIntact() || !isIntact()) return;
        Path next = Files.createTempFile(Objects.requireNonNull(target.getParent()), "next", "");
        try {
            DurableFiles.renameUnsynced(Files.copy(file, next, StandardCopyOption.REPLACE_EXISTING), target);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    public Path file() {
        return file;
    }

    @Override
    public ContentId content() {
        return content;
    }

    @Override
    public FetchOrder seedingOrder() {
        return order;
    }

    @Override
    public ChunkSet held() {
        return ChunkSet.all(content.layout().chunkCount());
    }

    @Override
    public void read(BlockRun run, ByteBuffer into) throws IOException {
        manifest();
        readAt(into, content.layout().offsetOf(run));
    }

    @Override
    public byte[] chunkHashes(int first, int count) throws IOException {
        return manifest().slice(first, count);
    }

    @Override
    public byte[] blockHashes(ChunkIndex chunk, int first, int count) throws IOException {
        return BlockHasher.hashesOf(this::readAt, content.layout(), new BlockRun(chunk, first, count));
    }

    /** Computed for the first request, which also proves that the file is intact. */
    private synchronized Manifest manifest() throws IOException {
        if (manifest == null) {
            try {
                manifest = Manifests.prove(
                        content, ChunkHasher.hash(content.layout(), held(), this::readAt, HashProgress.NONE));
            } catch (UnprovenException e) {
                throw new IOException(file + " is damaged", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while hashing " + file);
            }
        }
        return manifest;
    }

    private void readAt(ByteBuffer into, long offset) throws IOException {
        SteadyFile.readOnce(file, into, offset);
    }
}
