package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.TreeId;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.download.reader.ContentReader;
import dev.fileswarm.agent.sharing.history.PinnedFiles;
import dev.fileswarm.agent.sharing.history.Restorer;
import dev.fileswarm.agent.sharing.link.LinkRecord;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves references and opens their trees for routes. Thread-safe. */
public final class ArtifactReader {
    private final ServedArtifacts artifacts;
    private final ContentReader reader;
    private final IndexCache indexes;
    private final Restorer history;
    private final RecentAnswers<LinkRecord.Tree, ResolvedVersion> linkAnswers;
    private final RecentAnswers<Reference, ResolvedVersion> answers;

    public ArtifactReader(ServedArtifacts artifacts, ContentReader reader, IndexCache indexes, Restorer history) {
        this.artifacts = artifacts;
        this.reader = reader;
        this.indexes = indexes;
        this.history = history;
        this.linkAnswers = new RecentAnswers<>(artifacts::resolve, ResolvedVersion::cached);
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

    /** The same for a request, whose link may have a version and rights of its own. */
    ArtifactVersion resolve(Reference reference, LinkRecord.@Nullable Tree link) throws AgentException, IOException {
        return link == null ? resolve(reference) : linkAnswers.get(link).version();
    }

    /** Opens the tree of a version, fetching its index if necessary. */
    public OpenTree open(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return open(version, null);
    }

    /** The same for a request. Only a link that pins its files reads from history. */
    OpenTree open(ArtifactVersion version, LinkRecord.@Nullable Tree link)
            throws AgentException, IOException, InterruptedException {
        boolean isPinned = link != null && link.isPinned();
        ScopedContent index = new ScopedContent(TreeId.parse(version.tree()).index(), version.scope());
        ScopedContent body = new ScopedContent(ContentId.parse(version.body()), version.scope());
        TreeRequest tree = requestFor(version);
        IndexCache.Lease lease = indexes.open(tree, body.id(), file -> {
            if (!isPinned || !history.restoreIndex(tree, file)) load(index, file);
        });
        try {
            PinnedFiles pinned = isPinned ? PinnedFiles.open(history, tree).orElse(null) : null;
            // A cached body is useless to other peers without its index, which therefore has to be evicted after it.
            return new OpenTree(
                    version,
                    lease.index(),
                    lease,
                    reader.retain(index),
                    new TreeBody(body, lease.index(), reader, pinned));
        } catch (IOException e) {
            lease.close();
            throw e;
        }
    }

    /** See {@link PinnedFiles#findObstacle}. */
    Optional<String> findObstacleToPinning(LinkRecord.Tree link) throws AgentException, IOException {
        return PinnedFiles.findObstacle(history, requestFor(link.version()).at(link.path()));
    }

    private static TreeRequest requestFor(ArtifactVersion version) {
        return TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true);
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
