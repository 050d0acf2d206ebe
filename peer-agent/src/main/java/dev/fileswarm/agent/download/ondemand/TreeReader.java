package dev.fileswarm.agent.download.ondemand;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Opens versions for reading on demand. It owns what outlasts a single read: the caches by artifact, the links to the machines that hold
 * files by id, and what it has learnt of the readers' habits. The chunks are the {@link ContentReader}'s. Thread-safe.
 */
public final class TreeReader implements AutoCloseable {
    private static final Duration TIDY_INTERVAL = Duration.ofSeconds(10);

    /** The parts of an agent that find and fetch files. */
    public record Parts(Transfers transfers, TreeIndexes indexes) {}

    private final ContentReader contents;
    private final Parts parts;
    private final FetchOptions options;
    private final @Nullable Path folder;
    private final Map<ArtifactCache.Name, ArtifactCache> caches = new ConcurrentHashMap<>();
    private final Lingering<FileOrigin, RemoteFiles> remotes = new Lingering<>(RemoteFiles::close);
    private final Lingering<TreeId, Guesses> guesses = new Lingering<>(_ -> {});

    /** A download that read-ahead starts looks for its detour when the read may be over. */
    private final Lingering<Map.Entry<ScopedContent, FileOrigin>, Library.Registration> detours =
            new Lingering<>(Library.Registration::close);

    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final Timers tidying = Timers.start("tree reader");

    /**
     * @param options for files by id
     * @param folder for the caches by artifact; null for a reader that reads each byte once
     */
    public TreeReader(ContentReader contents, Parts parts, FetchOptions options, @Nullable Path folder)
            throws IOException {
        this.contents = contents;
        this.parts = parts;
        this.options = options;
        this.folder = folder;
        tidying.every(TIDY_INTERVAL, this::closeIdle);
        if (folder == null || !Files.isDirectory(folder)) return;
        try (DirectoryStream<Path> artifacts = Files.newDirectoryStream(folder)) {
            for (Path artifact : artifacts)
                ArtifactCache.restore(artifact, contents, library())
                        .ifPresent(cache -> caches.put(cache.name(), cache));
        }
    }

    /** Takes the index of the whole version, which the caller keeps open as long as it reads. */
    public TreeBody open(TreeDownload version, TreeIndex whole) {
        TreeRequest tree = version.tree();
        Path parent = folder;
        ArtifactCache cache = parent == null
                ? null
                : caches.computeIfAbsent(
                        new ArtifactCache.Name(tree.artifact(), tree.scope().toStored()),
                        name -> new ArtifactCache(parent, name, contents, library()));
        return new TreeBody(new FilesOfVersion(this, version, cache), whole);
    }

    public ContentReader contents() {
        return contents;
    }

    Library library() {
        return parts.transfers().library();
    }

    TreeIndexes indexes() {
        return parts.indexes();
    }

    Lingering.Lease<RemoteFiles> remoteFiles(FileOrigin origin) {
        return remotes.use(
                origin, () -> new RemoteFiles(parts.indexes().chains().fetchFiles(origin, options)));
    }

    /** Makes the downloads of a file's own content look for the holders of its artifact. */
    Lingering.Lease<Library.Registration> detour(ScopedContent file, FileOrigin origin) {
        return detours.use(Map.entry(file, origin), () -> parts.transfers().detour(file, origin.detour()));
    }

    Guesses guessesFor(TreeId tree) {
        try (Lingering.Lease<Guesses> lease = guesses.use(tree, Guesses::new)) {
            return lease.value();
        }
    }

    /** Closing the reader interrupts the task. */
    void inBackground(Runnable task) {
        try {
            background.execute(task);
        } catch (RejectedExecutionException closed) {
            // The reader is closed, so the task has no use.
        }
    }

    /** As {@link ContentReader#finishDownloads}, with the files that came by id. */
    public DownloadSummary finishDownloads() throws AgentException, IOException, InterruptedException {
        return remotes.closeUnused().stream()
                .map(RemoteFiles::summary)
                .reduce(contents.finishDownloads(), DownloadSummary::after);
    }

    private void closeIdle() {
        // A stream reports its traffic at its end.
        if (folder != null) remotes.closeIdle();
        guesses.closeIdle();
        detours.closeIdle();
        caches.values().forEach(ArtifactCache::closeIdle);
    }

    /** Leaves the content reader open. */
    @Override
    public void close() {
        tidying.close();
        background.shutdownNow();
        background.close();
        remotes.closeAll();
        detours.closeAll();
        caches.values().forEach(ArtifactCache::close);
    }
}
