package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.history.restore.SupersededFiles;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Resolves references and opens their trees for routes. Thread-safe. */
public final class ArtifactReader {
    private final ServedArtifacts artifacts;
    private final TreeReader files;
    private final ContentReader reader;
    private final IndexCache indexes;
    private final TreeIndexes trees;
    private final Restorer history;
    private final GuestLinkStore links;
    private final RecentAnswers<GuestLinkRecord, Answer> linkAnswers;
    private final RecentAnswers<Reference, Answer> answers;

    /**
     * A version as it was resolved.
     *
     * @param wasHeld whether the agent had all of it then
     */
    private record Answer(ArtifactVersion version, boolean isFallback, boolean wasHeld) {}

    public ArtifactReader(
            ServedArtifacts artifacts,
            TreeReader files,
            IndexCache indexes,
            TreeIndexes trees,
            Restorer history,
            GuestLinkStore links) {
        this.artifacts = artifacts;
        this.files = files;
        this.reader = files.contents();
        this.indexes = indexes;
        this.trees = trees;
        this.history = history;
        this.links = links;
        this.linkAnswers = new RecentAnswers<>(link -> answerOf(artifacts.resolve(link)), Answer::isFallback);
        this.answers = new RecentAnswers<>(reference -> answerOf(artifacts.resolve(reference)), Answer::isFallback);
    }

    /** For lists of versions and tags, which always ask the tracker. */
    public ServedArtifacts artifacts() {
        return artifacts;
    }

    /** Returns the verified version that a reference names. An answer is reused for a second. */
    public ArtifactVersion resolve(Reference reference) throws AgentException, IOException {
        return answers.get(reference, this::isSuperseded).version();
    }

    /** The same for a request, whose link may have a version and rights of its own. */
    ArtifactVersion resolve(Reference reference, @Nullable GuestLinkRecord link) throws AgentException, IOException {
        return link == null
                ? resolve(reference)
                : linkAnswers.get(link, this::isSuperseded).version();
    }

    private Answer answerOf(ResolvedVersion resolved) {
        return new Answer(resolved.version(), resolved.cached(), reader.holds(bodyOf(resolved.version())));
    }

    /** A push on this machine takes bytes from the former version, and a request for that would wait in vain. */
    private boolean isSuperseded(Answer answer) {
        return answer.wasHeld() && !reader.holds(bodyOf(answer.version()));
    }

    /** Opens the tree of a version, fetching its index if necessary. */
    public OpenTree open(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return openPinnedIf(() -> false, version);
    }

    /**
     * The same for a request. History serves only a link that pins its files, and a download whose version is superseded while it runs.
     */
    OpenTree open(ArtifactVersion version, @Nullable GuestLinkRecord link)
            throws AgentException, IOException, InterruptedException {
        return openPinnedIf(() -> link != null && links.stillPins(link), version);
    }

    /** The same for a link that is not stored yet. */
    OpenTree openForLinking(GuestLinkRecord.Tree link) throws AgentException, IOException, InterruptedException {
        return openPinnedIf(link::isPinned, link.version());
    }

    private OpenTree openPinnedIf(BooleanSupplier isPinned, ArtifactVersion version)
            throws AgentException, IOException, InterruptedException {
        ScopedContent index = new ScopedContent(version.tree().content(), version.scope());
        ScopedContent body = bodyOf(version);
        TreeRequest tree = requestFor(version);
        boolean wasHeld = reader.holds(body);
        TreeDownload download = TreeDownload.of(
                version,
                FetchOptions.givingUpAfter(reader.timeouts().firstByte().toSeconds()));
        boolean isChange = version.tree().isChange();
        IndexCache.Lease lease = isChange
                ? trees.open(download, _ -> {})
                : indexes.open(tree, body.id(), file -> {
                    if (!isPinned.getAsBoolean() || !history.restoreIndex(tree, file)) load(index, file);
                });
        // A cached body is useless to other peers without its index, which therefore has to be evicted after it.
        return new OpenTree(
                version,
                lease.index(),
                lease,
                isChange ? () -> {} : reader.retain(index),
                files.open(download, lease.index()),
                new SupersededFiles(history, tree, lease.index(), isPinned, wasHeld));
    }

    /** See {@link SupersededFiles#findObstacleToPinning}. */
    Optional<String> findObstacleToPinning(GuestLinkRecord.Tree link) throws AgentException, IOException {
        return SupersededFiles.findObstacleToPinning(
                history, requestFor(link.version()).at(link.path()));
    }

    private static ScopedContent bodyOf(ArtifactVersion version) {
        return new ScopedContent(version.body(), version.scope());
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
                DurableFiles.renameUnsynced(partial, file);
            } finally {
                Files.deleteIfExists(partial);
            }
        }
    }
}
