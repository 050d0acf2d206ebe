package dev.fileswarm.agent.sync.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.chain.CheckpointWriter;
import dev.fileswarm.agent.download.tree.ChainVersions;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.push.ListingSender;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps and serves the checkpoint of a sync's chain, from which a new member starts, and offers its listing to the tracker's search. It also
 * serves what a reader needs for the earlier versions that the tracker lists: the former checkpoint, and the {@link FormerIndexes}. Thread-safe.
 */
@NullMarked
public final class ServedCheckpoint implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServedCheckpoint.class);

    private static final Duration REVIEW_INTERVAL = Duration.ofHours(1);
    private static final Duration AFTER_FAILED_REVIEW = Duration.ofMinutes(1);

    /** An index and its annex. */
    private static final int FORMER_FILES = 2;

    /** The parts of the agent that this uses. */
    public record Parts(
            PeerName machine,
            ChainVersions chains,
            Library library,
            ListingSender listings,
            HistoryStore history,
            VersionLookup lookup) {}

    private final Path folder;
    private final Parts parts;
    private final FormerIndexes formerIndexes;
    private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("fetch a checkpoint").factory());

    @GuardedBy("this")
    private final Map<ScopedContent, Library.Registration> served = new HashMap<>();

    @GuardedBy("this")
    private ChainPosition.@Nullable Checkpoint followed;

    @GuardedBy("this")
    private Scope followedScope = Scope.PUBLIC;

    // Only the background thread uses these, until it has ended.
    private Library.@Nullable Registration listed;
    private Future<?> nextReview = CompletableFuture.completedFuture(null);

    public ServedCheckpoint(Path folder, Parts parts) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.parts = parts;
        this.formerIndexes =
                new FormerIndexes(folder.resolve("former"), parts.history(), parts.lookup(), parts.library());
    }

    public Path fileOf(ContentId content) {
        return folder.resolve(content.toString());
    }

    ContentId addEmptyIndex() throws IOException {
        Path draft = folder.resolve("draft");
        Files.deleteIfExists(draft);
        try (CheckpointWriter out = new CheckpointWriter(draft)) {
            out.finish(List.of());
        }
        ContentId content = new StreamHasher().hash(draft);
        SteadyFile.sync(draft);
        DurableFiles.rename(draft, fileOf(content));
        return content;
    }

    /** Gets and serves a checkpoint's contents, for the readers of a version. */
    void require(ArtifactVersion version, ChainPosition.Checkpoint checkpoint)
            throws AgentException, IOException, InterruptedException {
        if (!has(checkpoint)) {
            for (MetadataSource source : parts.chains().contentsOf(checkpoint, version))
                source.copyTo(fileOf(source.content()));
            if (!has(checkpoint))
                throw ErrorCode.NO_SOURCE.exception(
                        "no machine that is online has the list of the files of " + version.reference(),
                        "it arrives when a member is back");
        }
        for (ContentId content : checkpoint.contents()) serve(new ScopedContent(content, version.scope()));
    }

    private boolean has(ChainPosition.Checkpoint checkpoint) throws IOException, InterruptedException {
        for (ContentId content : checkpoint.contents()) {
            if (!new MetadataSource(content, fileOf(content)).isIntact()) return false;
        }
        return true;
    }

    private synchronized void serve(ScopedContent content) {
        if (!background.isShutdown())
            served.computeIfAbsent(
                    content,
                    _ -> parts.library()
                            .serve(new MetadataSource(content.id(), fileOf(content.id())).provider(content.scope())));
    }

    /** Turns to the checkpoint of the tag's version in the background. After a failure, the next call tries again. */
    synchronized void follow(ArtifactVersion version, ChainPosition.Checkpoint checkpoint) {
        if (checkpoint.equals(followed) && version.scope().equals(followedScope)) return;
        followed = checkpoint;
        followedScope = version.scope();
        background.execute(() -> {
            try {
                require(version, checkpoint);
                offerListing(version, checkpoint);
                dropOlder(checkpoint, version.scope());
                reviewFormerIndexes(version, checkpoint);
            } catch (AgentException | IOException e) {
                log.info("the checkpoint of {} is not served: {}", version.reference(), e.getMessage());
                forgetFollowed();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void offerListing(ArtifactVersion version, ChainPosition.Checkpoint checkpoint) {
        boolean isUrgent = listed == null || parts.machine().equals(new PeerName(version.pushedBy()));
        if (listed != null) listed.close();
        listed = parts.listings()
                .offerCheckpoint(version.artifact(), checkpoint.index(), fileOf(checkpoint.index()), isUrgent);
    }

    private void reviewFormerIndexes(ArtifactVersion version, ChainPosition.Checkpoint checkpoint) {
        nextReview.cancel(/* mayInterruptIfRunning= */ false);
        Duration pause = REVIEW_INTERVAL;
        try {
            formerIndexes.review(version, checkpoint.number());
        } catch (AgentException | IOException e) {
            log.info("the earlier indexes of {} are not served: {}", version.artifact(), e.getMessage());
            pause = AFTER_FAILED_REVIEW;
        }
        if (!background.isShutdown())
            nextReview = background.schedule(
                    () -> reviewFormerIndexes(version, checkpoint), pause.toSeconds(), TimeUnit.SECONDS);
    }

    private synchronized void forgetFollowed() {
        followed = null;
    }

    /** Keeps the former checkpoint too, since the tracker goes on listing the changes that follow it. */
    private synchronized void dropOlder(ChainPosition.Checkpoint kept, Scope scope) throws IOException {
        if (!kept.equals(followed)) return;
        List<ContentId> others;
        try (Stream<Path> files = Files.list(folder)) {
            others = files.sorted(Comparator.comparingLong(
                                    (Path file) -> file.toFile().lastModified())
                            .reversed())
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(ContentId::looksLikePrefix)
                    .map(ContentId::parse)
                    .filter(content -> !kept.contents().contains(content))
                    .toList();
        }
        int count = kept.annex() == null ? 0 : Math.min(FORMER_FILES, others.size());
        for (ContentId former : others.subList(0, count)) serve(new ScopedContent(former, scope));
        for (ContentId older : others.subList(count, others.size())) {
            for (ScopedContent content : List.copyOf(served.keySet())) {
                if (content.id().equals(older))
                    Objects.requireNonNull(served.remove(content)).close();
            }
            Files.deleteIfExists(fileOf(older));
        }
    }

    @Override
    public void close() {
        background.shutdownNow();
        background.close();
        formerIndexes.close();
        if (listed != null) listed.close();
        synchronized (this) {
            served.values().forEach(Library.Registration::close);
        }
    }
}
