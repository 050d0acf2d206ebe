package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.StagedTree;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.transfer.FetchReports;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.JobResult;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.served.PatchFile;
import dev.fileswarm.agent.history.HistoryRoom;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.agent.swarm.tree.reuse.Aligner;
import dev.fileswarm.agent.swarm.tree.reuse.BodyPlan;
import dev.fileswarm.agent.swarm.tree.reuse.ReuseMap;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Fills the staging folder of a tree from the cheapest sources first: this machine's files, the version's patch, and then peers. It serves
 * what has arrived meanwhile, and leaves the target itself to its caller. Thread-safe.
 */
@NullMarked
public final class TreeFetcher {
    /** Puts a fully staged tree in place, while its partial data and its patch are still open. Without a body, it has no chunks. */
    interface Placer {
        void place(PartFile part, ChunkSet verified, ChunkSet edges, Optional<PatchFile> patch, AgentListener listener)
                throws AgentException, IOException, InterruptedException;
    }

    private final UnfinishedFiles unfinished;
    private final Transfers transfers;
    private final Library library;
    private final TreeIndexes indexes;
    private final HeldTrees heldTrees;
    private final DiskRoom room;
    private final HistoryRoom history;

    public TreeFetcher(
            UnfinishedFiles unfinished,
            Transfers transfers,
            TreeIndexes indexes,
            HeldTrees heldTrees,
            DiskRoom room,
            HistoryRoom history) {
        this.unfinished = unfinished;
        this.transfers = transfers;
        this.library = transfers.library();
        this.indexes = indexes;
        this.heldTrees = heldTrees;
        this.room = room;
        this.history = history;
    }

    /** Waits for other downloads of the body, if the update wants most of it. */
    Library.Registration reserve(
            FetchRequest.Tree request, TreeUpdate update, TreeIndex whole, JobControl job, AgentListener listener)
            throws AgentException, InterruptedException {
        long wantedBytes = update.filter().bytesOf(update.index());
        return transfers.reserve(request, wantedBytes, whole.totalFileBytes(), job, listener);
    }

    void serveStaged(FetchRequest.Tree request, AgentListener verification) {
        unfinished.serveAgain(request, new StagingOpener(request, indexes, /* update= */ null), verification);
    }

    void discardStaged(FetchRequest.Tree request) throws StoreException {
        unfinished.giveUp(request, /* delete= */ true);
    }

    ChunkSet servedChunks(FetchRequest.Tree request) {
        return library.held(request.scopedContent());
    }

    /** Stages the files that the update writes, and has them placed unless the request is to pause. The report is that of the body. */
    JobResult fetch(
            FetchRequest.Tree request,
            TreeUpdate update,
            Optional<LeasedCopy> base,
            FileProgress files,
            JobControl job,
            AgentListener listener,
            Placer placer)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = update.download();
        TreeIndex index = update.index();
        boolean isToPause = request.options().pauseAtPercent() != null;
        HashingEvents hashing = new HashingEvents(request.fileName(), job.cancellable(listener));
        ChunkSet needed = update.untouched().neededChunks(update.filter(), index);
        history.make(request, update.written().bytesOf(index) - unfinished.receivedBytes(request), update.plan());
        PartFile part = unfinished.open(
                request, new StagingOpener(request, indexes, update), job.isAwaited(), job.cancellable(listener));
        if (request.destination().staysCached()) ((StagedTree) part.data()).keepCached();
        List<Library.Registration> served = new ArrayList<>();
        AtomicLong cutListWireBytes = new AtomicLong();
        boolean isPlacing = false;
        Library.Registration provisional = beginProvisional(request, update, needed);
        try (DiskRoom.Claim _ = claimSpace(request, update, part, needed);
                PatchTransfer patch = new PatchTransfer(download, transfers, indexes, job, listener, hashing)) {
            long foundBytes = part.receivedBytes();
            job.opened(foundBytes);
            Consumer<MetadataSource> serve = source -> served.add(library.serve(source.provider(part.scope())));
            serve.accept(new MetadataSource(download.id().index(), indexes.fileOf(request.tree())));

            ReuseMap local = update.findLocalData(base, isNeeded -> {
                Optional<MetadataSource> cutList = indexes.fetchCutList(
                        download,
                        base.flatMap(LeasedCopy::cutListAsBase),
                        isNeeded,
                        job,
                        listener,
                        cutListWireBytes::addAndGet);
                cutList.ifPresent(serve);
                return cutList.map(MetadataSource::file);
            });
            BodyPlan plan = BodyPlan.of(index, update.filter(), update.untouched(), local);
            BodyTransfer body = new BodyTransfer(transfers, part, plan, request.options(), job);
            long copiedBytes = 0;
            if (!local.isEmpty()) {
                transfers.fetchManifest(request, part, job, listener);
                copiedBytes = body.fillLocally(local, update.written(), hashing.as(StepProgress.COPYING));
                library.announce(request.contentId());
            }

            Optional<PatchName> patchName = download.patch();
            if (patchName.isPresent() && !isToPause) applyPatch(request, patch, patchName.get(), body, listener);

            Optional<Aligner> aligner = base.map(held -> Aligner.ofTrees(index, local, held, held.bodyAsBase()));
            AgentListener counting = files.addTo(listener, () -> files.countComplete(part.held()));
            DownloadSummary summary = body.fetch(aligner, counting);
            if (isToPause && (!part.isComplete() || request.destination().force()))
                return new JobResult(FetchReports.of(part, summary, foundBytes), false);
            summary = body.fetchSpareEdges(listener).after(summary);
            summary = body.verifySparseFiles(counting, hashing.as(StepProgress.CHECKING))
                    .after(summary);
            FetchReport report = FetchReports.of(part, summary, foundBytes);

            isPlacing = true;
            placer.place(
                    part,
                    body.verified(),
                    body.plan().edges().filter(body.verified()::contains),
                    patch.file(),
                    counting);
            long wireBytes = report.wireBytes() + cutListWireBytes.get() + patch.wireBytes();
            return new JobResult(report.withSavings(report.reusedBytes() + copiedBytes, wireBytes), true);
        } finally {
            served.forEach(Library.Registration::close);
            unfinished.release(part);
            if (isPlacing)
                unfinished.closeFailed(request); // after a failure here, the next run verifies the files again
            provisional.close();
            library.announce(request.contentId());
        }
    }

    /** The same for a version that has no body. Its files come by id. */
    JobResult fetchByFile(
            FetchRequest.Tree request,
            TreeUpdate update,
            FileProgress files,
            JobControl job,
            AgentListener listener,
            Placer placer)
            throws AgentException, IOException, InterruptedException {
        PartFile part = unfinished.open(
                request, new StagingOpener(request, indexes, update), job.isAwaited(), job.cancellable(listener));
        boolean isPlacing = false;
        try (StagingById staging = new StagingById(request, update, part, job, indexes.chains(), library)) {
            FetchReport report = staging.fill(history, room, files, listener);
            isPlacing = staging.isToBePlaced();
            if (isPlacing) placer.place(part, part.held(), part.held(), Optional.empty(), listener);
            return new JobResult(report, isPlacing);
        } finally {
            unfinished.release(part);
            if (isPlacing) unfinished.closeFailed(request);
        }
    }

    /** A part can touch every chunk. The tracker must not count it as a complete copy, since the unselected bytes are dropped. */
    private Library.Registration beginProvisional(FetchRequest request, TreeUpdate update, ChunkSet needed) {
        if (!needed.isComplete()
                || update.needed().selectsAll()
                || library.heldInAnyScope(request.contentId()).isComplete()) return () -> {};
        String copy = request.target().toString();
        library.beginProvisional(copy, request.contentId());
        return () -> library.endProvisional(copy);
    }

    /** Files that stay in place or are linked take no space. */
    private DiskRoom.Claim claimSpace(FetchRequest request, TreeUpdate update, PartFile part, ChunkSet needed)
            throws IOException {
        long newBytes = update.untouched().written(update.needed()).bytesOf(update.index());
        long neededBytes = part.content().layout().lengthOf(needed);
        return room.claim(request.folderPath(), () -> Math.min(newBytes, neededBytes - part.receivedBytes()));
    }

    private void applyPatch(
            FetchRequest.Tree request, PatchTransfer patch, PatchName name, BodyTransfer body, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try (LeasedCopy base = heldTrees
                .copyOf(request.tree().artifact(), name.base(), body.part().scope())
                .orElse(null)) {
            if (base == null
                    || !room.admits(request.folderPath(), name.content().sizeBytes())) return;
            transfers.fetchManifest(request, body.part(), body.job(), listener);
            patch.run(name.content(), base, body.part(), body.plan().whole());
            library.announce(request.contentId());
        }
    }
}
