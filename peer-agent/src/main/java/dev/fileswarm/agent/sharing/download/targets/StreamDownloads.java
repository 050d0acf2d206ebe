package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TarOutput;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.sharing.tree.share.IndexCache;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads to an output stream. Such a download is no job: it is not listed, and it ends with its caller. Thread-safe. */
@NullMarked
public final class StreamDownloads {
    private static final Logger log = LoggerFactory.getLogger(StreamDownloads.class);

    private final Transfers transfers;
    private final TreeIndexes indexes;
    private final LostVersions lostVersions;
    private final Path buffers;
    private final AtomicInteger running = new AtomicInteger();

    /** @param folder holds chunks until they have been written out; deleted now */
    public StreamDownloads(Transfers transfers, TreeIndexes indexes, LostVersions lostVersions, Path folder) {
        this.transfers = transfers;
        this.lostVersions = lostVersions;
        this.indexes = indexes;
        this.buffers = folder;
        try {
            Folders.deleteRecursively(folder);
        } catch (IOException e) {
            log.warn("cannot delete leftover stream data in {}: {}", folder, e.toString());
        }
    }

    public int countRunning() {
        return running.get();
    }

    /** Writes the verified bytes of a file in order, or a tar stream of a folder. */
    public FetchHandle<FetchReport> start(FetchRequest request, OutputStream out, AgentListener listener) {
        return FetchHandle.start(request.fileName(), listener, events -> stream(request, out, events));
    }

    private FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        running.incrementAndGet();
        try {
            if (request instanceof FetchRequest.Tree tree)
                return streamTree(tree, out, new LossWatch(lostVersions, tree, JobControl.NONE, listener));
            ChunkSet wanted = Plans.wanted(request);
            return streamChunks(request, wanted, out, listener, null);
        } finally {
            running.decrementAndGet();
        }
    }

    private FetchReport streamTree(FetchRequest.Tree request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload requested = TreeDownload.of(request);
        try (IndexCache.Lease lease = indexes.open(requested, listener)) {
            TreeIndex index = requested.viewOf(lease.index());
            TreeDownload download = requested.within(index);
            download.requireAcceptable(index);
            FileProgress files = new FileProgress(index, download.filter());
            ChunkSet wanted = download.filter().chunksOf(index);
            TarOutput tar = lease.index().isSingleFile()
                    ? null
                    : new TarOutput(index, download.filter(), wanted, request.fileName(), out);
            FetchReport report;
            try {
                report = streamChunks(request, wanted, tar == null ? out : tar, listener, files);
            } catch (AgentException e) {
                if (tar != null) tar.requireValidIndex(); // the engine reports any failed write as a closed output
                throw e;
            }
            if (tar != null) tar.finish();
            return report.ofTree(Path.of("-"), download.report(files, index));
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, requested.tree().reference());
        }
    }

    private FetchReport streamChunks(
            FetchRequest request,
            ChunkSet wanted,
            OutputStream out,
            AgentListener listener,
            @Nullable FileProgress files)
            throws AgentException, IOException, InterruptedException {
        DownloadPlan plan = Plans.of(request.options(), request.contentId()).chunks(wanted);
        ContentQueue.Purpose purpose = new ContentQueue.Purpose.Streaming("a stream");
        Path folder = Files.createTempDirectory(Files.createDirectories(buffers), "stream");
        try (SideFetch fetch =
                new SideFetch(transfers, plan.content(), purpose, request.options(), JobControl.NONE, listener)) {
            PartFile part = fetch.open(folder.resolve("stream"), request.scopedContent());
            AgentListener counting = files == null ? listener : files.addTo(listener, part);
            return FetchReports.of(part, fetch.run(plan, new DownloadTarget.ToStream(out), counting), 0);
        } finally {
            Files.deleteIfExists(folder);
        }
    }
}
