package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.TreeId;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.download.reader.ContentReader;
import dev.fileswarm.agent.sharing.tree.share.IndexCache;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Resolves references and opens their trees for routes. Thread-safe. */
public final class ArtifactReader {
    private final ServedArtifacts artifacts;
    private final ContentReader reader;
    private final IndexCache indexes;
    private final RecentAnswers<Reference, ResolvedVersion> answers;

    public ArtifactReader(ServedArtifacts artifacts, ContentReader reader, IndexCache indexes) {
        this.artifacts = artifacts;
        this.reader = reader;
        this.indexes = indexes;
        this.answers = new RecentAnswers<>(artifacts::resolve, ResolvedVersion::cached);
    }

    /** For lists of versions and tags, which always ask the tracker. */
    public ServedArtifacts artifacts() {
        return artifacts;
    }

    /** Returns the verified version that a reference names. An answer is reused for a second. */
    public ArtifactVersion resolve(Reference reference) throws AgentException, IOException {
        return answers.get(reference).version();
    }

    /** Opens the tree of a version, fetching its index if necessary. */
    public OpenTree open(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        ScopedContent index = new ScopedContent(TreeId.parse(version.tree()).index(), version.scope());
        TreeRequest tree = TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true);
        IndexCache.Lease lease = indexes.open(tree, ContentId.parse(version.body()), file -> load(index, file));
        // A cached body is useless to other peers without its index, which therefore has to be evicted after it.
        return new OpenTree(version, lease.index(), lease, reader.retain(index), reader);
    }

    /** Reads an index through the chunk cache, which seeds it. Concurrent requests wait for it together, and one writes it. */
    private void load(ScopedContent index, Path file) throws AgentException, IOException, InterruptedException {
        reader.copy(index, 0, index.id().sizeBytes(), _ -> {});
        synchronized (this) {
            if (Files.exists(file)) return;
            Path partial = Files.createTempFile(file.getParent(), ".index", null);
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                reader.copy(index, 0, index.id().sizeBytes(), bytes -> {
                    while (bytes.hasRemaining()) channel.write(bytes);
                });
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(partial);
            }
        }
    }
}
