package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.peer.delta.BaseContent;
import dev.fileswarm.agent.peer.delta.ZstdLibrary;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.HashingEvents;
import dev.fileswarm.agent.sharing.tree.share.PatchFile;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.library.Hold;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.tree.patch.PatchFill;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a version's patch, applies it, and serves it until it is closed. A patch is only a hint: whatever it fails to give is left to
 * the download of the body. Not thread-safe.
 */
@NullMarked
final class PatchTransfer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PatchTransfer.class);

    private static final long SOURCE_TIMEOUT_SECONDS = 5;

    /** One slice is applied while the next is fetched. Within a slice the rarest chunks come first, so that receivers can trade. */
    private static final int MAX_SLICES = 16;

    private static final long MIN_SLICE_BYTES = 16 << 20;

    private final TreeDownload download;
    private final Transfers transfers;
    private final TreeIndexes indexes;
    private final JobControl job;
    private final AgentListener listener;
    private final HashingEvents progress;

    private @Nullable PartFile patch;
    private Library.@Nullable Registration served;
    private long wireBytes;

    PatchTransfer(
            TreeDownload download,
            Transfers transfers,
            TreeIndexes indexes,
            JobControl job,
            AgentListener listener,
            HashingEvents progress) {
        this.download = download;
        this.transfers = transfers;
        this.indexes = indexes;
        this.job = job;
        this.listener = listener;
        this.progress = progress;
    }

    /** Fills what it can of the body, which must know its manifest. Does nothing if the missing bytes are fewer than the patch's. */
    void run(ContentId content, HeldTree base, PartFile body, ChunkSet wanted)
            throws IOException, InterruptedException {
        long missingBytes = wanted.stream()
                .mapToLong(chunk -> body.content().layout().lengthOf(chunk, body.missingBlocks(chunk)))
                .sum();
        if (missingBytes <= content.sizeBytes() || !ZstdLibrary.isAvailable()) return;
        body.requireRoom(wanted);
        FetchOptions options = FetchOptions.of(
                download.options().from(),
                SOURCE_TIMEOUT_SECONDS,
                download.options().transport());
        ContentQueue.Purpose purpose = new ContentQueue.Purpose.Saving(
                "the patch of " + download.tree().reference());
        try (ContentQueue.Turn _ = transfers.reserve(content, purpose, options, MetadataPhase.of(job), _ -> {})) {
            PartFile part = open(content, body, missingBytes);
            BaseContent arrived =
                    new BaseContent(content, ChunkSet.all(content.layout().chunkCount()), part::read);
            fetchAndApply(
                    part,
                    options,
                    new PatchFill(
                            arrived::read,
                            content.sizeBytes(),
                            base,
                            body,
                            wanted,
                            progress.as(StepProgress.APPLYING_PATCH)));
            part.finish(/* force= */ true);
        } catch (AgentException | IOException e) {
            log.info("The patch of {} was not used: {}", download.tree().reference(), e.getMessage());
            listener.on(new AgentEvent.Note("continuing without the version's patch: " + e.getMessage()));
            close();
        }
    }

    /** The patch must neither fill the home, nor take the room that the body needs. */
    private PartFile open(ContentId content, PartFile body, long missingBytes) throws IOException {
        Path file = indexes.fileOfPatch(download.scoped(content));
        Path folder = Objects.requireNonNull(file.getParent());
        boolean sharesDisk = Files.getAttribute(folder, "unix:dev")
                .equals(Files.getAttribute(
                        Objects.requireNonNull(body.partPath().getParent()), "unix:dev"));
        PlainFiles.requireRoom(folder, 2 * content.sizeBytes() + (sharesDisk ? missingBytes : 0));
        PartFile opened = PartFile.open(
                folder, file.getFileName().toString(), download.scoped(content), HashProgress.NONE, Umask.NONE);
        patch = opened;
        served = transfers.library().serve(Hold.of(opened));
        return opened;
    }

    private void fetchAndApply(PartFile part, FetchOptions options, PatchFill fill)
            throws AgentException, IOException, InterruptedException {
        ChunkLayout layout = part.content().layout();
        int sliceChunks =
                Math.ceilDiv(layout.chunkCount(), Math.clamp(layout.sizeBytes() / MIN_SLICE_BYTES, 1, MAX_SLICES));
        Future<?> applying = CompletableFuture.completedFuture(null);
        try (ExecutorService applier = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int first = 0; first < layout.chunkCount(); first += sliceChunks) {
                    int end = first + sliceChunks;
                    ChunkSet prefix = ChunkSet.all(layout.chunkCount()).filter(chunk -> chunk.value() < end);
                    wireBytes += transfers
                            .run(
                                    Plans.of(options, part.content()).chunks(prefix),
                                    part,
                                    new DownloadTarget.InPlace(),
                                    MetadataPhase.of(job),
                                    progressOf(part, applying))
                            .wireBytes();
                    await(applying);
                    job.dataArrived();
                    applying = applier.submit(() -> {
                        fill.applyUpTo(layout.lengthOf(prefix));
                        return null;
                    });
                }
                await(applying);
            } finally {
                applying.cancel(/* mayInterruptIfRunning= */ true);
            }
        }
    }

    /** Shows the fetch only while nothing is being applied. It never throws, since that would leave the engine running. */
    private AgentListener progressOf(PartFile part, Future<?> applying) {
        HashProgress fetching =
                new HashingEvents(download.tree().reference(), listener).as(StepProgress.FETCHING_PATCH);
        return event -> {
            if (event instanceof AgentEvent.Imported) listener.on(event);
            if (event instanceof AgentEvent.Progress fetched && applying.isDone())
                fetching.hashed(fetched.bytes(), part.content().sizeBytes());
        };
    }

    private static void await(Future<?> task) throws IOException, InterruptedException {
        try {
            task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) throw cause;
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    long wireBytes() {
        return wireBytes;
    }

    /** The patch if all of it was applied, for the new copy to keep. */
    Optional<PatchFile> file() {
        return Optional.ofNullable(patch)
                .map(part -> new PatchFile(part.finalPath(), part.manifest().orElseThrow()));
    }

    /** Deletes the fetched patch. A copy that keeps it has a link of its own. */
    @Override
    public void close() {
        if (served != null) served.close();
        served = null;
        try (PartFile part = patch) {
            if (part == null) return;
            if (part.isFinished()) Files.deleteIfExists(part.finalPath());
            else part.discard();
        } catch (IOException e) {
            log.warn("cannot delete the patch of {}: {}", download.tree().reference(), e.getMessage());
        } finally {
            patch = null;
        }
    }
}
