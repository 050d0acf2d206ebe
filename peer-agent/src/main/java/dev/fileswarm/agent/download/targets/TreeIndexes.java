package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.download.engine.DownloadPlan;
import dev.fileswarm.agent.download.engine.DownloadTarget;
import dev.fileswarm.agent.hash.StreamHasher;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.offer.Holdings;
import dev.fileswarm.agent.serve.PartFileSource;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.TreeProblems;
import dev.fileswarm.agent.store.PartFile;
import dev.fileswarm.agent.store.StoreException;
import dev.fileswarm.agent.tree.InvalidIndexException;
import dev.fileswarm.agent.tree.TreeId;
import dev.fileswarm.agent.tree.TreeIndex;
import dev.fileswarm.agent.tree.share.MetadataSource;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the indexes and cut lists of trees into a cache in the home. Thread-safe. */
@NullMarked
public final class TreeIndexes {
    private static final Logger log = LoggerFactory.getLogger(TreeIndexes.class);

    /** Shared trees have a link of their own to their index, so the cache only saves fetching it again. */
    private static final Duration KEEP_UNUSED = Duration.ofDays(7);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final Duration NEEDED_CUT_LIST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SPARE_CUT_LIST_TIMEOUT = Duration.ofSeconds(1);

    private final Path folder;
    private final Transfers transfers;
    private final TreeOwners owners;

    /** Deletes the indexes that have not been used for a week. */
    public TreeIndexes(Path folder, Transfers transfers, TreeOwners owners) {
        this.owners = owners;
        this.folder = folder;
        this.transfers = transfers;
        if (Files.isDirectory(folder)) evict(Instant.now().minus(KEEP_UNUSED));
    }

    private void evict(Instant usedBefore) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(usedBefore)) Files.delete(file);
            }
        } catch (IOException e) {
            log.warn("cannot delete old indexes in {}: {}", folder, e.toString());
        }
    }

    /** Where the index is once it has been fetched. */
    Path fileOf(TreeId id) {
        return folder.resolve(id.toString());
    }

    /** Fetches and validates the index of a version, and returns its path. */
    public Path fetch(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(version, options);
        open(download, JobControl.NONE, listener).close();
        return fileOf(download.id());
    }

    /** Fetches the index unless it is cached, and checks it against the format and against the signed version. */
    TreeIndex open(TreeDownload download, JobControl job, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return open(download, job, listener, _ -> {});
    }

    /** Also reports the bytes that crossed the network. */
    TreeIndex open(TreeDownload download, JobControl job, AgentListener listener, LongConsumer wireBytes)
            throws AgentException, IOException, InterruptedException {
        try {
            download.id().requireWithinLimits();
            owners.remember(download);
            Path file = fileOf(download.id());
            ensureCached(download, Plans.of(download.options(), download.id().index()), file, job, listener, wireBytes);
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            TreeIndex index = TreeIndex.open(file);
            if (download.isDescribedBy(index)) return index;
            index.close();
            throw new InvalidIndexException("its body, size or number of files differs from the signed version");
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, download.tree().reference());
        }
    }

    /** Waits while another caller fetches the same content. */
    private void ensureCached(
            TreeDownload download,
            DownloadPlan plan,
            Path file,
            JobControl job,
            AgentListener listener,
            LongConsumer wireBytes)
            throws AgentException, IOException, InterruptedException {

        long startNanos = System.nanoTime();
        while (!Files.exists(file) || !new StreamHasher().hash(file).equals(plan.content())) {
            try {
                wireBytes.accept(transfer(download, plan, file, job, listener));
                return;
            } catch (AgentException e) {
                if (!e.is(ErrorCode.CONTENT_BEING_FETCHED)) throw e;
            }
            if (plan.patience()
                    .filter(timeout -> System.nanoTime() - startNanos > timeout.toNanos())
                    .isPresent()) {
                throw new AgentException(
                        ErrorCode.NO_SOURCE,
                        "gave up: the index of " + download.tree().reference() + " has not arrived",
                        "to see what it waits for: fileswarm why");
            }
            job.cancellable(listener)
                    .on(new AgentEvent.Progress(
                            "index",
                            0,
                            download.body().sizeBytes(),
                            0,
                            null,
                            List.of(),
                            "another download is fetching the index"));
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Where the cut list of a version is once it has been fetched; null if the version names no plausible one. */
    @Nullable
    Path cutListOf(TreeDownload download) {
        return download.cutList().map(this::fileOfCutList).orElse(null);
    }

    private Path fileOfCutList(ContentId content) {
        return folder.resolve("cuts-" + content);
    }

    /**
     * Fetches the cut list unless it is cached. A download can do without it, so this waits only briefly for a holder.
     *
     * @param isNeeded whether the list would save fetching data now
     */
    Optional<MetadataSource> fetchCutList(
            TreeDownload download, boolean isNeeded, JobControl job, AgentListener listener, LongConsumer wireBytes)
            throws IOException, InterruptedException {
        ContentId content = download.cutList().orElse(null);
        if (content == null) return Optional.empty();
        Path file = fileOfCutList(content);
        try {
            DownloadPlan plan = Plans.of(download.options(), content)
                    .patience(isNeeded ? NEEDED_CUT_LIST_TIMEOUT : SPARE_CUT_LIST_TIMEOUT);
            ensureCached(download, plan, file, job, listener, wireBytes);
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            return Optional.of(new MetadataSource(content, file));
        } catch (AgentException | StoreException e) {
            log.info("The cut list of {} was not fetched: {}", download.tree().reference(), e.getMessage());
            if (isNeeded)
                listener.on(new AgentEvent.Note(
                        "changed files are downloaded whole, since the version's cut list is unavailable"));
            return Optional.empty();
        }
    }

    /** Returns the bytes that crossed the network. */
    private long transfer(TreeDownload download, DownloadPlan plan, Path file, JobControl job, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try (ContentsUnderWay.Place _ = transfers.reserve(
                        plan.content(), "the index of " + download.tree().reference());
                PartFile part = PartFile.open(
                        Files.createDirectories(folder), file.getFileName().toString(), plan.content());
                Holdings.Registration _ = transfers.holdings().serve(new PartFileSource(part))) {
            return transfers
                    .run(
                            plan,
                            part,
                            new DownloadTarget.ToFile(true),
                            MetadataPhase.of(job),
                            MetadataPhase.of("index", download.body(), listener))
                    .wireBytes();
        }
    }
}
