package dev.fileswarm.agent.download.file;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.staging.FilesInUse;
import dev.fileswarm.agent.download.partial.PartOpener;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.transfer.DeltaTransfer;
import dev.fileswarm.agent.download.transfer.FetchReports;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.JobResult;
import dev.fileswarm.agent.download.transfer.JobTarget;
import dev.fileswarm.agent.download.transfer.Losses;
import dev.fileswarm.agent.download.transfer.Plans;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import dev.fileswarm.agent.swarm.download.engine.DownloadEnd;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.tree.reuse.Aligner;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a plain file, or some of its chunks, by its content id.
 *
 * <p>The chunks go into a partial file beside the target, which is served meanwhile, and which the next run continues after a failure. The
 * file gets its name only when every chunk is verified. Chunks that this machine has, in the same content or in a {@link SimilarFile}, are
 * copied instead of fetched.
 *
 * <p>A file that already has the name is adopted if it has the right content. Any other is an error, unless the request has {@code --force}.
 */
@NullMarked
public final class FileTarget implements JobTarget {
    private static final Logger log = LoggerFactory.getLogger(FileTarget.class);
    private static final Advice CLOSE_IT = Advice.toRepeat("close it in that program, and repeat the command");

    /** Refuses a request that would build on private files, which the download could pass on. */
    public interface PrivacyCheck {
        void requireNoPrivateBase(FetchRequest request) throws AgentException, IOException;
    }

    private final FetchRequest request;
    private final UnfinishedFiles unfinished;
    private final Transfers transfers;
    private final DiskRoom room;
    private final FileHistory history;
    private final PrivacyCheck privacy;
    private final Losses losses;

    public FileTarget(
            FetchRequest request,
            UnfinishedFiles unfinished,
            Transfers transfers,
            DiskRoom room,
            FileHistory history,
            PrivacyCheck privacy,
            Losses losses) {
        this.request = request;
        this.unfinished = unfinished;
        this.transfers = transfers;
        this.room = room;
        this.history = history;
        this.privacy = privacy;
        this.losses = losses;
    }

    @Override
    public void validate() throws AgentException {
        Plans.content(request.content());
    }

    @Override
    public void servePartialData(AgentListener verification) {
        unfinished.serveAgain(request, PartOpener.ofFile(request), verification);
    }

    @Override
    public void requireAvailable() throws AgentException, StoreException {
        if (!AlreadyThere.isPlausible(request)) requireFreeName();
    }

    @Override
    public CompletableFuture<Optional<Finding>> findReplacement() {
        return losses.findReplacement(request);
    }

    @Override
    public JobResult download(JobControl job, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        privacy.requireNoPrivateBase(request);
        if (request.destination().force()) history.recover(request.target(), listener);
        ChunkLayout layout = request.contentId().layout();
        try (Library.Registration _ =
                transfers.reserve(request, layout.lengthOf(Plans.wanted(request)), layout.sizeBytes(), job, listener)) {
            requireFreeName();
            Optional<JobResult> adopted = adoptInsteadOfReplacing(job, listener);
            return adopted.isPresent() ? adopted.get() : transfer(job, losses.watch(request, job, listener));
        } catch (AgentException e) {
            if (!e.is(ErrorCode.FILE_EXISTS)) throw e;
            return adopt(job, listener).orElseThrow(() -> e);
        }
    }

    /** Fails if a folder has the target's name, a file or link that the request does not replace, or a file in use. */
    private void requireFreeName() throws AgentException, StoreException {
        Path target = request.target();
        SafeFileName.chosen(request.fileName());
        if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS))
            throw ErrorCode.FILE_EXISTS.exception(
                    target + " is a folder", "choose another name (-o NAME) or folder (--into DIR)");
        if (request.destination().force() && isInUse(target))
            throw ErrorCode.FILE_EXISTS.exception(describeUse(target), CLOSE_IT);
        if (request.destination().force() || request instanceof FetchRequest.Chunks) return;
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS) || request.left().hasItsName()) return;

        throw ErrorCode.FILE_EXISTS.exception(
                target + " already exists",
                "choose another name (-o NAME) or folder (--into DIR), or overwrite it with --force");
    }

    private static String describeUse(Path target) {
        return "a program has " + target + " " + FilesInUse.USE + ", or it has a \"-wal\" file";
    }

    private boolean isInUse(Path target) throws StoreException {
        if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) return false;
        FileUsage usage = FileUsage.current();
        usage.expect(Stream.of(target));
        FilesInUse files = FilesInUse.among(_ -> false, usage);
        boolean isInUse = files.contains(request.fileName(), target);
        files.requireKnown(target);
        return isInUse;
    }

    /** With {@code --force} an existing file is no error, but it may be the wanted one. Partial data takes precedence. */
    private Optional<JobResult> adoptInsteadOfReplacing(JobControl job, AgentListener listener)
            throws IOException, InterruptedException {
        if (!request.destination().force() || request instanceof FetchRequest.Chunks || UnfinishedFiles.isLeft(request))
            return Optional.empty();
        try {
            return adopt(job, listener);
        } catch (ClosedByInterruptException | StoreException e) {
            throw e;
        } catch (IOException e) {
            log.info("{} cannot be read, and is replaced: {}", request.target(), e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<JobResult> adopt(JobControl job, AgentListener listener) throws IOException, InterruptedException {
        Optional<FetchReport> report = AlreadyThere.report(request, job.cancellable(listener));
        if (report.isEmpty()) return Optional.empty();
        job.opened(report.get().size());
        return Optional.of(new JobResult(report.get(), true));
    }

    private JobResult transfer(JobControl job, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        long neededBytes =
                request.contentId().layout().lengthOf(Plans.wanted(request)) - unfinished.receivedBytes(request);
        history.makeRoom(request, neededBytes);
        PartFile part =
                unfinished.open(request, PartOpener.ofFile(request), job.isAwaited(), job.cancellable(listener));
        try (DiskRoom.Claim _ =
                room.claim(request.folderPath(), () -> part.content().sizeBytes() - part.receivedBytes())) {
            long foundBytes = part.receivedBytes();
            job.opened(foundBytes);
            setPermissions(part);
            DownloadPlan plan = Plans.of(request, part);
            HashingEvents hashing = new HashingEvents(request.fileName(), job.cancellable(listener));
            Optional<Aligner> aligner = Optional.empty();
            for (SimilarFile similar : SimilarFile.of(request)) {
                transfers.fetchManifest(request, part, job, listener);
                part.requireRoom(plan.wanted());
                similar.copyTo(part, plan.wanted(), hashing.as(StepProgress.COPYING));
                if (aligner.isEmpty() && !part.isComplete())
                    aligner = similar.alignWith(request, unfinished.sharedFiles(), hashing.as(StepProgress.SEARCHING));
                transfers.library().announce(request.contentId());
            }
            boolean force = request.destination().force();
            // A download that is to pause replaces nothing, even if no chunk is missing.
            DownloadTarget end = force && request.options().pauseAtPercent() != null
                    ? new DownloadTarget.InPlace()
                    : new DownloadTarget.ToFile(force);
            DownloadSummary summary;
            try (FileHistory.Replacement former = history.replacing(request.contentId(), listener)) {
                part.replaceBy((finished, target) -> {
                    // A program may have opened it during the download.
                    if (isInUse(target))
                        throw new StoreException(StoreException.Kind.EXISTS, target, describeUse(target), CLOSE_IT);
                    former.renaming().rename(finished, target);
                });
                summary = new DeltaTransfer(transfers, part, job, listener).run(plan, aligner, end);
            }
            FetchReport report = FetchReports.of(part, summary, foundBytes);
            boolean isFinished = summary.end() instanceof DownloadEnd.Finished;
            if (isFinished) unfinished.finished(part, request.fileName());
            return new JobResult(report, isFinished);
        } finally {
            unfinished.release(part);
        }
    }

    /** Partial data may date from a command with another umask. */
    private void setPermissions(PartFile part) throws StoreException {
        try {
            if (request.destination().force() && Permissions.matchReplaced(part.partPath(), part.finalPath())) return;
            Umask umask = request.destination().umask();
            if (umask != null) umask.applyToFile(part.partPath(), /* isExecutable= */ false);
        } catch (IOException e) {
            throw StoreException.of(e, "set the permissions of", part.partPath());
        }
    }
}
