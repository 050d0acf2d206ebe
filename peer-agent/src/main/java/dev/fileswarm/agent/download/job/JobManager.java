package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.transfer.JobTarget;
import dev.fileswarm.agent.download.transfer.Patience;
import dev.fileswarm.agent.peer.transfer.DownLine;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import dev.fileswarm.agent.swarm.diagnosis.Line;
import dev.fileswarm.agent.swarm.diagnosis.ProcessorLoad;
import dev.fileswarm.agent.swarm.download.engine.DownloadProgress;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, lists, pauses, resumes and cancels the downloads of an agent. Each download is a {@link Job}, and a target path has at most one.
 * Thread-safe.
 *
 * <p>A foreground job ({@link #start}) lasts as long as its caller's handle, and a second caller with an equal request joins it. A
 * background job ({@link #begin}) belongs to the agent. Its caller waits a few seconds for a refusal, and later failures are listed with
 * the job.
 *
 * <p>Jobs are stored, so they outlive the agent. Only a {@linkplain #becomeLongLived long-lived} agent restarts those that were running. A
 * failed job keeps its partial data and waits for {@link #resume}, except that a background job restarts when its failed disk is back.
 */
@NullMarked
public final class JobManager implements DownloadsService, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JobManager.class);

    /** How often a caller that joined a running job is told its progress. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

    /** How long {@link #begin} waits to learn whether a job is refused. */
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(10);

    /** Shorter, since the caller waits all of it if no peer has the index. */
    private static final Duration TREE_ADMISSION_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration WORKER_EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final JobTable table;
    private final Function<FetchRequest, JobTarget> targets;
    private final FormerFiles formerFiles;
    private final UnfinishedFiles unfinished;
    private final JobRecovery recovery;
    private final DownLine line;
    private final ProcessorMeter processors = new ProcessorMeter();
    private final Supplier<List<Share>> seededFiles;
    private final Consumer<String> notices;
    private volatile boolean keepsSeeding;

    /**
     * Loads the jobs of earlier runs, but starts none.
     *
     * @param targets chooses the target for a request
     * @param notices receives a line for the user when a background job fails
     */
    public JobManager(
            Catalogue catalogue,
            Function<FetchRequest, JobTarget> targets,
            FormerFiles formerFiles,
            UnfinishedFiles unfinished,
            DownLine line,
            Supplier<List<Share>> seededFiles,
            Consumer<String> notices) {
        this.table = new JobTable(new JobStore(catalogue));
        this.targets = targets;
        this.formerFiles = formerFiles;
        this.unfinished = unfinished;
        this.recovery = new JobRecovery(table, targets);
        this.line = line;
        this.seededFiles = seededFiles;
        this.notices = notices;
        table.restore();
    }

    /** Returns the requests of all listed downloads. */
    public List<FetchRequest> requests() {
        return table.all().stream().map(Job::request).toList();
    }

    public int countRunning() {
        return (int) table.all().stream()
                .filter(job -> job.state() == JobState.RUNNING)
                .count();
    }

    /** Whether a background job, or a request to seed, needs the agent to stay. */
    public boolean hasBackgroundWork() {
        return keepsSeeding || table.all().stream().anyMatch(Job::keepsAgentAlive);
    }

    /** Makes running jobs outlive this agent, and restarts the jobs that were running when the last agent exited. */
    public void becomeLongLived() {
        table.becomeLongLived();
        for (Job job : table.all()) {
            if (job.state() == JobState.QUEUED) restart(job);
        }
    }

    /** Serves the partial data of earlier runs. Blocks while that data is verified. */
    public void servePartialData() {
        recovery.servePartialData();
    }

    /** Restarts the jobs whose disk is back. */
    public void retryAfterDiskFailures() {
        recovery.retryAfterDiskFailures(this::restart);
    }

    private void restart(Job job) {
        try {
            startInBackground(job.request(), Admission.unobserved());
        } catch (AgentException e) {
            log.warn("cannot restart the download of {}: {}", job.request().fileName(), e.getMessage());
        }
    }

    /**
     * Starts a download that lasts as long as its handle. It joins a job that does the same, and may queue behind another download
     * of its content.
     */
    public FetchHandle<FetchReport> start(FetchRequest request, AgentListener listener) {
        return FetchHandle.start(request.fileName(), listener, events -> fetch(request, events));
    }

    private FetchReport fetch(FetchRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        targets.apply(request).validate();
        while (true) {
            JobTable.Claim claim = table.joinOrAdd(request);
            if (claim.isNew()) return worker(claim.job(), () -> {}).run(listener);
            boolean hasJoinedEqual = claim.job().satisfies(request);
            Optional<FetchReport> report =
                    join(claim.job(), new Patience(request.options().idleTimeoutSeconds()), listener);
            if (report.isEmpty()) continue;
            if (claim.job().satisfies(request)) return report.get();
            if (hasJoinedEqual
                    && request instanceof FetchRequest.Tree asked
                    && claim.job().request() instanceof FetchRequest.Tree taken
                    && asked.choice().isPresent()
                    && asked.choice().equals(taken.choice())) {
                listener.on(new AgentEvent.Note(JobReports.moved(asked, taken)));
                return report.get();
            }
        }
    }

    /** Waits for the job of another caller. Returns empty if that job ended unfinished, so that this caller takes over. */
    private Optional<FetchReport> join(Job job, Patience idleTimeout, AgentListener listener)
            throws AgentException, InterruptedException {
        unfinished.awaited(job.request());
        listener.on(AgentEvent.Note.ofJoining(job.request().fileName()));
        while (!job.awaitWorkerExit(PROGRESS_INTERVAL)) {
            StepProgress step = job.snapshot().step();
            if (step != null && step.bytesTotal() > 0) {
                listener.on(new AgentEvent.Hashing(
                        job.request().fileName(), step.bytesDone(), step.bytesTotal(), step.name()));
                continue;
            }
            RunningDownload engine = job.snapshot().engine();
            String queued = job.snapshot().queuedReason();
            if (engine == null) {
                if (queued != null)
                    listener.on(new AgentEvent.Progress(
                            "queued", 0, job.request().contentId().sizeBytes(), 0, null, List.of(), queued));
                continue;
            }
            DownloadProgress progress = engine.progress();
            listener.on(JobReports.progress(job.snapshot(), progress));
            if (idleTimeout.isOver(progress, System.nanoTime())) throw JobErrors.joinTimedOut(job.request(), progress);
        }
        Job.Snapshot ended = job.snapshot();
        if (ended.state().isCancelled()) throw JobErrors.cancelled(job.request());
        return ended.state() == JobState.FINISHED ? Optional.ofNullable(ended.report()) : Optional.empty();
    }

    @Override
    public DownloadStatus begin(FetchRequest request) throws AgentException {
        Optional<Job> same = table.find(request.target())
                .filter(job -> !job.isForeground() && job.satisfies(request))
                .filter(job -> job.state() == JobState.RUNNING || job.state() == JobState.SUSPENDED);
        if (same.isPresent()) {
            table.pinUnlessChosenAs(same.get(), request);
            return status(same.get());
        }

        Admission admission = new Admission();
        Job job = startInBackground(request, admission);
        Optional<AgentException> refusal =
                admission.await(request instanceof FetchRequest.Tree ? TREE_ADMISSION_TIMEOUT : ADMISSION_TIMEOUT);
        if (refusal.isEmpty()) return status(job);
        if (!job.hasData()) table.withdraw(job);
        throw refusal.get();
    }

    private Job startInBackground(FetchRequest request, Admission admission) throws AgentException {
        JobTarget target = targets.apply(request);
        target.validate();
        try {
            target.requireAvailable();
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        }
        Job job = table.add(request, Job.Origin.BACKGROUND);
        // A file that makes progress has passed its checks. A tree is checked after its index has arrived.
        AgentListener listener = request instanceof FetchRequest.Tree ? _ -> {} : _ -> admission.admit();
        FetchHandle.start(request.fileName(), listener, events -> {
            runInBackground(job, admission, events);
            return job;
        });
        return job;
    }

    private void runInBackground(Job job, Admission admission, AgentListener listener) {
        String name = job.request().fileName();
        try {
            worker(job, admission::admit).run(listener);
        } catch (AgentException e) {
            log.info("the download of {} stopped: {}", name, e.getMessage());
            if (!admission.refuse(e)) notifyFailure(job, e);
        } catch (IOException | RuntimeException e) {
            log.error("the download of {} failed", name, e);
            notifyFailure(job, e);
        } catch (InterruptedException e) {
            log.debug("the download of {} stops with the agent", name);
        } finally {
            admission.admit();
        }
    }

    private void notifyFailure(Job job, Exception failure) {
        JobState state = job.state();
        if (state.isCancelled()) return;
        notices.accept("the download of " + job.request().fileName() + " failed: " + failure.getMessage()
                + (state == JobState.AWAITING_DISK ? "; it resumes when its disk is back" : ""));
    }

    private JobWorker worker(Job job, Runnable onEngineStart) {
        return new JobWorker(job, targets, table, unfinished, formerFiles, notices, onEngineStart);
    }

    @Override
    public List<DownloadStatus> list() {
        return table.all().stream().sorted(JobReports.BY_NAME).map(this::status).toList();
    }

    @Override
    public long countDropped() {
        return table.countDropped();
    }

    @Override
    public List<Share> seededFiles() {
        return seededFiles.get();
    }

    @Override
    public void keepSeeding() {
        keepsSeeding = true;
    }

    @Override
    public List<WhyReport> why(List<String> names) throws AgentException, InterruptedException {
        List<Job> jobs =
                select(names, _ -> true).stream().sorted(JobReports.BY_NAME).toList();
        boolean isAnyRunning = jobs.stream().anyMatch(job -> job.state() == JobState.RUNNING);
        ProcessorLoad load = isAnyRunning ? processors.measure() : ProcessorLoad.UNKNOWN;
        Line total = new Line(line.limitBytesPerSecond(), line.bytesPerSecond(), line.isOverdrawn());
        Map<Job, CompletableFuture<Optional<Finding>>> replacements = new HashMap<>();
        for (Job job : jobs) {
            if (job.state() == JobState.FAILED)
                replacements.put(job, targets.apply(job.request()).findReplacement());
        }
        List<WhyReport> reports = new ArrayList<>();
        for (Job job : jobs) {
            Optional<Finding> replaced =
                    Optional.ofNullable(replacements.get(job)).flatMap(CompletableFuture::join);
            reports.add(WhyReport.of(
                    status(job),
                    replaced.isPresent() ? List.of(replaced.get()) : JobReports.findings(job.snapshot(), total, load)));
        }
        return reports;
    }

    @Override
    public List<DownloadStatus> pause(List<String> names) throws AgentException {
        return applyToEach(select(names, JobState::isPausable), "paused", job -> {
            table.pause(job);
            return status(job);
        });
    }

    @Override
    public List<DownloadStatus> resume(List<String> names) throws AgentException {
        return applyToEach(
                select(names, JobState::isResumable), "resumed", job -> status(table.resume(job) ? job : replace(job)));
    }

    private interface JobAction {
        DownloadStatus apply(Job job) throws AgentException;
    }

    /** A failure does not stop the other jobs, and is thrown at the end. */
    private static List<DownloadStatus> applyToEach(List<Job> jobs, String outcome, JobAction action)
            throws AgentException {
        List<DownloadStatus> done = new ArrayList<>();
        List<AgentException> failures = new ArrayList<>();
        for (Job job : jobs) {
            try {
                done.add(action.apply(job));
            } catch (AgentException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty())
            throw JobErrors.combined(failures, done.isEmpty() ? "" : " (the others were " + outcome + ")");
        return done;
    }

    /** Starts a job that fetches the rest of a job without a worker. */
    private Job replace(Job job) throws AgentException {
        FetchRequest request = job.request().pausedAfter(null);
        if (job.state() == JobState.PARTIAL && request instanceof FetchRequest.Chunks)
            request = new FetchRequest.File(request.content(), request.destination(), request.options());
        return startInBackground(request, Admission.unobserved());
    }

    @Override
    public List<DownloadStatus> cancel(List<String> names, boolean delete) throws AgentException {
        JobSelector.Cancellation chosen =
                JobSelector.forCancelling(table.all(), delete ? formerFiles.list() : List.of(), names);
        List<DownloadStatus> before =
                new ArrayList<>(applyToEach(chosen.jobs(), "cancelled", job -> cancel(job, delete)));
        if (names.isEmpty()) table.resetDropped();
        for (FormerFiles.Kept kept : chosen.kept()) {
            if (table.find(kept.target()).isPresent()) continue; // a new download continues it
            try {
                formerFiles.delete(kept);
            } catch (StoreException e) {
                throw DiskProblems.of(e);
            }
            before.add(JobReports.statusOfDeleted(kept));
        }
        return before;
    }

    private DownloadStatus cancel(Job job, boolean delete) throws AgentException {
        DownloadStatus before = status(job);
        try {
            job.cancel();
            if (!awaitWorkerExit(job, WORKER_EXIT_TIMEOUT)) throw JobErrors.stillRunning(job.request());
            // A subscription finds its own data, and the chunks of a partial job are a result.
            if (!delete
                    && job.state() != JobState.FINISHED
                    && !before.state().equals(DownloadStatus.PARTIAL)
                    && job.request().subscribedVersion().isEmpty()
                    && UnfinishedFiles.isLeft(job.request())) recordKept(job.request());
            table.remove(job);
            if (job.state() != JobState.FINISHED) unfinished.giveUp(job.request(), delete);
            if (delete) formerFiles.delete(job.request(), _ -> {});
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        }
        return before;
    }

    private void recordKept(FetchRequest request) {
        try {
            formerFiles.addCancelled(request);
        } catch (UncheckedIOException e) { // a full disk must not prevent the cancellation
            log.warn("cannot record the partial data of {}: {}", request.fileName(), e.getMessage());
        }
    }

    /** Stops every worker. The stored states stay as they are, so that the next agent continues. */
    @Override
    public void close() {
        long deadlineNanos = System.nanoTime() + WORKER_EXIT_TIMEOUT.toNanos();
        for (Job job : table.close()) {
            if (!awaitWorkerExit(job, Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
                log.warn("the download of {} does not stop", job.request().fileName());
            }
        }
    }

    private static boolean awaitWorkerExit(Job job, Duration timeout) {
        try {
            return job.awaitWorkerExit(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return !job.state().hasWorker();
        }
    }

    private List<Job> select(List<String> names, Predicate<JobState> byDefault) throws AgentException {
        return JobSelector.select(table.all(), names, byDefault);
    }

    private DownloadStatus status(Job job) {
        return JobReports.status(job.snapshot(), () -> unfinished.receivedBytes(job.request()));
    }
}
