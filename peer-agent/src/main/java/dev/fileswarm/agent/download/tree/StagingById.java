package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.staging.StagedById;
import dev.fileswarm.agent.content.tree.staging.StagedTree;
import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.transfer.FetchReports;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.history.HistoryRoom;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** One run of the download of a version that has no body. It serves the files that have arrived until it is closed. */
@NullMarked
final class StagingById implements AutoCloseable {
    private final FetchRequest.Tree request;
    private final TreeUpdate update;
    private final PartFile part;
    private final JobControl job;
    private final Library library;
    private final StagedById staged;
    private final long totalBytes;
    private final FileFetch fetch;
    private final Library.Registration served;

    StagingById(
            FetchRequest.Tree request,
            TreeUpdate update,
            PartFile part,
            JobControl job,
            ChainVersions chains,
            Library library)
            throws InterruptedException {
        this.request = request;
        this.update = update;
        this.part = part;
        this.job = job;
        this.library = library;
        this.staged = ((StagedTree) part.data()).byId();
        this.totalBytes = update.written().bytesOf(update.index());

        TreeRequest tree = request.tree();
        Stream<Provider> checkpoint = chains.checkpointOf(tree, /* mayFetch= */ false).stream()
                .map(content -> content.provider(tree.scope()));
        Provider files =
                new FileProvider(staged::find, tree.artifact(), tree.scope(), /* isAnnounced= */ true).provider();
        this.fetch = chains.fetchFiles(update.download());
        this.served =
                library.serveAll(Stream.concat(Stream.of(files), checkpoint).toList());
    }

    /** Stages what is missing: first from an earlier run, then from this machine's files, and then from peers. */
    FetchReport fill(HistoryRoom history, DiskRoom room, FileProgress files, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        HashingEvents hashing = new HashingEvents(request.fileName(), job.cancellable(listener));
        staged.verifyEarlierRun(hashing.as(StepProgress.CHECKING));
        long foundBytes = staged.arrivedBytes();
        history.make(request, totalBytes - foundBytes, update.plan());

        try (DiskRoom.Claim _ =
                room.claim(request.folderPath(), () -> totalBytes - staged.arrivedBytes() - fetch.bytesUnderWay())) {
            job.opened(foundBytes);
            FilesTransfer transfer = new FilesTransfer(part, staged, fetch, job, totalBytes);
            if (request.options().from() == null) transfer.copyLocally(localBytes(), hashing.as(StepProgress.COPYING));
            long unwritten = files.total() - staged.missing().count() - staged.arrivedFiles();
            DownloadSummary summary = transfer.run(
                    request.options().pauseAtPercent(),
                    update::similarTo,
                    files.addTo(listener, () -> unwritten + staged.arrivedFiles()));
            return reportOf(summary, foundBytes);
        }
    }

    boolean isToBePlaced() {
        return request.options().pauseAtPercent() == null
                && staged.missing().findAny().isEmpty();
    }

    private LocalBytes localBytes() throws AgentException, IOException, InterruptedException {
        FileSource held =
                library.filesOf(request.tree().artifact(), request.tree().scope());
        return update.findLocalData(Optional.empty(), _ -> Optional.empty())
                .or(file -> held.find(file.content()).stream());
    }

    /** A report counts chunks, so the stand-in for the body gets the share of them that has arrived. */
    private FetchReport reportOf(DownloadSummary summary, long foundBytes) {
        ChunkSet all = ChunkSet.all(request.contentId().chunkCount());
        long heldChunks =
                isToBePlaced() ? all.size() : (all.size() - 1L) * staged.arrivedBytes() / Math.max(1, totalBytes);
        long keptBytes = update.filter().bytesOf(update.index()) - totalBytes;
        return FetchReports.of(
                request.contentId(),
                part.partPath(),
                all.filter(chunk -> chunk.value() < heldChunks),
                null,
                staged.arrivedBytes() - foundBytes + keptBytes,
                summary,
                summary.duration());
    }

    @Override
    public void close() {
        served.close();
        fetch.close();
    }
}
