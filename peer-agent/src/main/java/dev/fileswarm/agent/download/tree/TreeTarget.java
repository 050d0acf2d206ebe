package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.staging.AssembledTree;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.content.tree.staging.StagedTree;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.JobResult;
import dev.fileswarm.agent.download.transfer.JobTarget;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.folder.served.PatchFile;
import dev.fileswarm.agent.folder.served.TreeArrival;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.history.Supersession;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.service.history.Superseded;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a version of an artifact: a folder, or a single file. It takes four steps.
 *
 * <ol>
 *   <li>It opens the version's index, which it fetches unless this machine has it.
 *   <li>{@link TreeUpdate} compares the target with the index, and refuses an update that would lose the user's data.
 *   <li>{@link TreePlan#choose} decides where the files come from, and the {@link Performer} executes that plan.
 *   <li>History records the version, and the user hears how the target still differs from it.
 * </ol>
 *
 * <p>One request needs none of this. A path that goes into a working copy of its artifact is an edit of that copy, and history writes it
 * by itself if it has the files.
 *
 * <p>The target changes only after its new files have been staged and verified. Until then, a failure leaves it as it was, and the next
 * run continues the staged data. An existing folder is then updated file by file, under the lock of its working copy. An interruption can
 * leave it with files of both versions, and the next run completes the update. An invalid index discards the staged data.
 *
 * <p>A file that the user saves while the target is being changed is not lost: see {@link Supersession}.
 */
@NullMarked
public final class TreeTarget implements JobTarget {
    private static final Logger log = LoggerFactory.getLogger(TreeTarget.class);

    private final FetchRequest.Tree request;
    private final TreeIndexes indexes;
    private final HeldTrees heldTrees;
    private final TreeFetcher fetcher;
    private final TreeSeeder seeder;
    private final Restorer history;
    private final LostVersions lostVersions;
    private final AtomicLong indexWireBytes = new AtomicLong();

    public TreeTarget(
            FetchRequest.Tree request,
            TreeIndexes indexes,
            HeldTrees heldTrees,
            TreeFetcher fetcher,
            TreeSeeder seeder,
            Restorer history,
            LostVersions lostVersions) {
        this.request = request;
        this.indexes = indexes;
        this.heldTrees = heldTrees;
        this.fetcher = fetcher;
        this.seeder = seeder;
        this.history = history;
        this.lostVersions = lostVersions;
    }

    @Override
    public void validate() throws AgentException {
        TreeDownload.of(request);
    }

    /** Whether an existing target is in the way is known only once the index is here. */
    @Override
    public void requireAvailable() throws StoreException {
        SafeFileName.chosen(request.fileName());
    }

    @Override
    public void servePartialData(AgentListener verification) {
        fetcher.serveStaged(request, verification);
    }

    @Override
    public JobResult download(JobControl job, AgentListener caller)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(request);
        requireAvailable();
        heldTrees.requireNoPrivateBase(request);
        boolean isSubscribed = request.subscribedVersion().isPresent();
        // A subscription follows its tag by itself.
        AgentListener listener = isSubscribed ? caller : new LossWatch(lostVersions, request, job, caller);
        history.recorder().recover(request.target(), listener);
        // A folder that was moved here may be the only source of the index.
        if (!isSubscribed && Files.exists(request.target()))
            heldTrees
                    .workingCopies()
                    .followMove(RealPaths.of(request.target()), download.tree().artifact());
        Optional<FetchReport> edit = history.restoreAsEdit(request, job.cancellable(listener));
        if (edit.isPresent()) return new JobResult(edit.get(), true);

        JobResult result = update(download, job, listener);
        TreeReport tree = result.report().tree();
        if (!result.isFinished() || tree == null) return result;
        Superseded recovered = history.recorder().recoveries().of(request.target(), /* isTold= */ job.isAwaited());
        for (Superseded files :
                Stream.of(tree.superseded(), recovered).filter(Objects::nonNull).toList())
            heldTrees
                    .workingCopies()
                    .addConflicts(
                            RealPaths.ofOrSame(request.target()),
                            download.tree().artifact(),
                            files.setAside());
        return new JobResult(
                result.report().ofTree(request.target(), Supersession.conclude(request, tree, recovered)), true);
    }

    private JobResult update(TreeDownload download, JobControl job, AgentListener listener)
            throws AgentException, IOException, InterruptedException {

        Optional<LeasedCopy> base = download.id().isChange() ? Optional.empty() : heldTrees.deltaBaseFor(request);
        HashingEvents hashing = new HashingEvents(request.fileName(), job.cancellable(listener));
        try (IndexCache.Lease lease = indexes.open(
                        download, base.map(LeasedCopy::indexAsBase), job, listener, indexWireBytes::addAndGet);
                TreeUpdate update = new TreeUpdate(
                        request, download, lease.index(), heldTrees, hashing.as(StepProgress.SEARCHING));
                Library.Registration _ = fetcher.reserve(request, update, lease.index(), job, listener)) {
            download.requireAcceptable(update.index());
            TreePlan.Findings findings = update.examineTarget(history);
            TreeArrival arrival = arrivalOf(update);
            if (!findings.isUpToDate()) seeder.forgetDeleted(request.target());
            TreePlan plan = TreePlan.choose(
                    findings, () -> history.has(request, update.index(), update.filter(), update.plan()));
            JobResult result = new Performer(update, arrival, job, listener, hashing).execute(plan, base);
            return result.isFinished() ? conclude(result.report(), update, listener) : result;
        } catch (InvalidIndexException e) {
            fetcher.discardStaged(request);
            job.opened(0); // nothing is left to resume
            throw TreeProblems.of(e, download.tree().reference());
        } catch (AgentException e) {
            throw download.explain(e);
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } catch (FileSystemException e) {
            throw StoreException.of(e, "write", request.target());
        } finally {
            base.ifPresent(LeasedCopy::close);
        }
    }

    private TreeArrival arrivalOf(TreeUpdate update) throws InterruptedException {
        return new TreeArrival(
                request.tree(),
                request.target(),
                update.index(),
                indexes.fileOf(request.tree()),
                indexes.cutListOf(update.download()),
                indexes.chains().checkpointOf(request.tree(), /* mayFetch= */ true),
                update.needed(),
                update.targetCopy().event(),
                history.recorder().cachingOf(request.tree()));
    }

    private JobResult conclude(FetchReport report, TreeUpdate update, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        history.recorder()
                .received(request.tree(), update.isWhole(), indexes.fileOf(request.tree()), update::readModes);
        update.reportUnstored(listener);

        update.reportEdits(listener);
        if (update.mayMixVersions() || request.destination().deletesExtras()) {
            TreeReport tree = history.settleExtras(
                    request, update.index(), update.filter(), Objects.requireNonNull(report.tree()), listener);
            return new JobResult(report.ofTree(request.target(), tree), true);
        }
        update.reportAdditions(listener);
        return new JobResult(report, true);
    }

    /** Executes one plan. */
    private final class Performer {
        private final TreeUpdate update;
        private final TreeArrival arrival;
        private final JobControl job;
        private final AgentListener listener;
        private final HashProgress checking;

        Performer(
                TreeUpdate update, TreeArrival arrival, JobControl job, AgentListener listener, HashingEvents hashing) {
            this.update = update;
            this.arrival = arrival;
            this.job = job;
            this.listener = listener;
            this.checking = hashing.as(StepProgress.CHECKING);
        }

        /** @param base the copy against which a fetch requests deltas */
        JobResult execute(TreePlan plan, Optional<LeasedCopy> base)
                throws AgentException, IOException, InterruptedException {
            return switch (plan) {
                case TreePlan.Adopt() -> upToDate(adopt());
                case TreePlan.Renew(Duration patience) -> upToDate(renew(patience));
                case TreePlan.Fetch() -> fetch(request, base, listener, indexWireBytes.get());
                case TreePlan.FetchOrRestore(Duration patience) -> fetchOrRestore(patience, base);
            };
        }

        private JobResult upToDate(JobResult result) {
            listener.on(new AgentEvent.Note(request.target() + " is already up to date"));
            return result;
        }

        private JobResult adopt() throws IOException, InterruptedException {
            job.opened(request.contentId().sizeBytes());
            fetcher.discardStaged(request);
            boolean isRecorded = arrival.present().selectsAll() && seeder.adopt(arrival, checking);
            if (!isRecorded) update.targetCopy().recordUnchanged(arrival.indexFile(), arrival.present());
            TreeIndex index = update.index();
            FetchReport report = FetchReport.alreadyThere(
                            request, update.filter().chunksOf(index).size(), null)
                    .withSavings(update.filter().bytesOf(index), 0);
            return delivered(report, new FileProgress(index, update.filter()), indexWireBytes.get());
        }

        private JobResult renew(Duration patience) throws IOException, InterruptedException {
            try {
                return fetchBriefly(patience, Optional.empty(), listener);
            } catch (AgentException | StoreException e) {
                log.info(
                        "{} is not served as {}: {}",
                        request.target(),
                        request.tree().reference(),
                        e.getMessage());
                return adopt();
            }
        }

        private JobResult fetchOrRestore(Duration patience, Optional<LeasedCopy> base)
                throws AgentException, IOException, InterruptedException {
            try {
                return fetchBriefly(patience, base, event -> {
                    if (!(event instanceof AgentEvent.Progress progress && progress.waitingFor() != null))
                        listener.on(event);
                });
            } catch (AgentException e) {
                if (!e.is(ErrorCode.NO_SOURCE)) throw e;
            }
            try (AssembledTree tree = history.assemble(
                            request, update.index(), update.filter(), update.plan(), job.cancellable(listener));
                    KeyedLock.Held _ = update.targetCopy().lock()) {
                try (Supersession supersession = update.targetCopy()
                        .beginUpdate(update.plan(), arrival.indexFile(), history.recorder(), listener)) {

                    tree.place(supersession == null ? null : supersession.displacement());
                    update.targetCopy().settle(supersession);
                }
                listener.on(new AgentEvent.Note("restored from this machine's history"));
                return adopt();
            }
        }

        private JobResult fetchBriefly(Duration patience, Optional<LeasedCopy> base, AgentListener events)
                throws AgentException, IOException, InterruptedException {
            FetchOptions options = update.download().givingUpAfter(patience.toSeconds());
            FetchRequest.Tree brief =
                    new FetchRequest.Tree(request.content(), request.tree(), request.destination(), options);
            return fetch(brief, base, events, /* earlierWireBytes= */ 0);
        }

        private JobResult fetch(
                FetchRequest.Tree attempt, Optional<LeasedCopy> base, AgentListener events, long earlierWireBytes)
                throws AgentException, IOException, InterruptedException {
            FileProgress files = new FileProgress(update.index(), arrival.present());
            JobResult ofBody = request.tree().id().isChange()
                    ? fetcher.fetchByFile(attempt, update, files, job, events, this::place)
                    : fetcher.fetch(attempt, update, base, files, job, events, this::place);
            return ofBody.isFinished() ? delivered(ofBody.report(), files, earlierWireBytes) : ofBody;
        }

        private void place(
                PartFile part, ChunkSet verified, ChunkSet edges, Optional<PatchFile> patch, AgentListener events)
                throws AgentException, IOException, InterruptedException {
            StagedTree staged = (StagedTree) part.data();
            Optional<Manifest> manifest = request.tree().id().isChange()
                    ? Optional.empty()
                    : Optional.of(part.manifest().orElseThrow());
            TargetWorkingCopy copy = update.targetCopy();
            ModeLimits limits = history.limitsOf(request, update.index(), request.target(), copy.hasBase());
            if (manifest.isPresent()) staged.verify(manifest.get(), verified, checking);
            staged.complete(update.plan(), request.destination().umask(), limits);
            long bytes = part.receivedBytes();
            events.on(new AgentEvent.Progress("finishing", bytes, bytes, 0, null, List.of(), null));
            try (KeyedLock.Held _ = copy.lock();
                    Supersession supersession =
                            copy.beginUpdate(update.plan(), arrival.indexFile(), history.recorder(), events)) {
                if (supersession != null) staged.displaceInto(supersession.displacement());
                part.finish(request.destination().force(), verified);
                // The tree is in place, and pruning depends on its record, so a cancellation must not stop this.
                FetchHandle<Boolean> seeding = FetchHandle.start(request.fileName(), _ -> {}, _ -> {
                    copy.settle(supersession);
                    seeder.seed(arrival, staged, edges, manifest, patch);
                    return true;
                });
                seeding.awaitEnd();
                seeding.await();
            }
        }

        private JobResult delivered(FetchReport ofBody, FileProgress files, long earlierWireBytes) {
            TreeReport tree = update.download()
                    .report(files, update.index())
                    .serving(
                            request.tree().id().isChange()
                                    ? files.total()
                                    : files.countServed(fetcher.servedChunks(request)))
                    .superseding(update.targetCopy().superseded());
            // The body has padding, and of a part it has the neighbours' bytes.
            FetchReport report = ofBody.withSavings(
                    Math.min(ofBody.reusedBytes(), tree.size()), ofBody.wireBytes() + earlierWireBytes);
            return new JobResult(report.ofTree(request.target(), tree), true);
        }
    }
}
