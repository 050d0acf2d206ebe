package dev.fileswarm.agent.download.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.transfer.JobResult;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One download and its {@link JobState}. Every transition is a method of this class, and an illegal one throws. {@link JobTable} stores the
 * results.
 *
 * <p>A job has at most one {@link JobWorker} in its life, which may run several engines in turn, as for an index and then a body. A pause or
 * a cancellation changes the state at once, and reaches the running engine or else the next one. The worker {@linkplain #end ends} the job
 * later, so a download that finishes in between stays finished.
 *
 * <p>Thread-safe. No method waits for a disk while it holds the lock.
 */
@NullMarked
final class Job {
    /** Who started the job. */
    enum Origin {
        /** A caller that waits for the result through a handle whose thread is the worker. */
        FOREGROUND,
        /** The agent, on a thread of its own. */
        BACKGROUND,
        /** An earlier run of the agent. */
        RESTORED
    }

    /** A consistent view of a job, for reports. */
    record Snapshot(
            FetchRequest request,
            JobState state,
            @Nullable String problem,
            @Nullable FetchReport report,
            @Nullable RunningDownload engine,
            AgentEvent.@Nullable Progress progress,
            @Nullable String queuedReason,
            @Nullable StepProgress step,
            @Nullable String lossCause) {}

    /** Its target never changes. */
    private volatile FetchRequest request;

    private final Origin origin;
    private volatile @Nullable Job displaced;
    private final CountDownLatch workerExit;

    @GuardedBy("this")
    private JobState state;

    @GuardedBy("this")
    private @Nullable RunningDownload engine;

    /** Of a download that has no single engine. */
    @GuardedBy("this")
    private AgentEvent.@Nullable Progress progress;

    @GuardedBy("this")
    private @Nullable String problem;

    @GuardedBy("this")
    private @Nullable FetchReport report;

    @GuardedBy("this")
    private @Nullable String queuedReason;

    @GuardedBy("this")
    private @Nullable StepProgress step;

    @GuardedBy("this")
    private @Nullable String lossCause;

    private volatile boolean hasData;

    private Job(
            FetchRequest request, Origin origin, JobState state, @Nullable String problem, @Nullable Job displaced) {
        this.request = request;
        this.origin = origin;
        this.state = state;
        this.problem = problem;
        this.displaced = displaced;
        this.workerExit = new CountDownLatch(state.hasWorker() ? 1 : 0);
    }

    /**
     * Creates a running job.
     *
     * @param previous the job that had the same target until now
     */
    static Job start(FetchRequest request, Origin origin, @Nullable Job previous) {
        if (previous == null) return new Job(request, origin, JobState.RUNNING, null, null);
        boolean isSameContent = previous.request.sharesPartialData(request);
        boolean displaces = !isSameContent
                && previous.state() != JobState.FINISHED
                && !previous.state().isCancelled();
        Job job = new Job(request, origin, JobState.RUNNING, null, displaces ? previous : null);
        job.hasData = isSameContent && previous.hasData;
        return job;
    }

    /**
     * Recreates a job of an earlier run. If its data is missing, the disk may not be mounted yet, and the folder may be
     * an empty mount point; such a job does not start again unless the user asks for it.
     */
    static Job restore(JobRecord stored) {
        JobState state = stored.state();
        String problem = stored.problem();
        if (state != JobState.FINISHED && stored.hasData() && !UnfinishedFiles.isThere(stored.request())) {
            state = state == JobState.QUEUED ? JobState.AWAITING_DISK : JobState.FAILED;
            problem = "the partial data is missing: it was deleted, or its disk is not mounted";
        }
        Job job = new Job(stored.request(), Origin.RESTORED, state, problem, null);
        job.hasData = stored.hasData();
        return job;
    }

    FetchRequest request() {
        return request;
    }

    boolean isForeground() {
        return origin == Origin.FOREGROUND;
    }

    /** The unfinished job of another content whose target this job has taken over. */
    Optional<Job> displaced() {
        return Optional.ofNullable(displaced);
    }

    synchronized JobState state() {
        return state;
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(request, state, problem, report, engine, progress, queuedReason, step, lossCause);
    }

    synchronized JobRecord toRecord() {
        return new JobRecord(request, state, problem, hasData);
    }

    /** Whether any data has been written, so that missing data later means a missing disk. */
    boolean hasData() {
        return hasData;
    }

    void setHasData(boolean value) {
        hasData = value;
    }

    /** Whether a caller with this request can take the result of this job as its own. */
    boolean satisfies(FetchRequest other) {
        if (request.options().pauseAtPercent() != null || other.options().pauseAtPercent() != null) return false;
        if (!request.sharesPartialData(other)
                || !Objects.equals(request.options().from(), other.options().from())) return false;
        return switch (request) {
            case FetchRequest.File _ -> other instanceof FetchRequest.File;
            case FetchRequest.Tree own ->
                other instanceof FetchRequest.Tree wanted
                        && own.tree().withoutHistory().equals(wanted.tree().withoutHistory());
            case FetchRequest.Chunks _ -> false;
        };
    }

    /** Whether the job fetches any version of the request's tag, as when a restart has resumed it and the tag has moved since. */
    boolean isRunningForTagOf(FetchRequest other) {
        return state() == JobState.RUNNING
                && other.choice().isPresent()
                && other.choice().equals(request.choice());
    }

    /** Whether the agent has to stay for this job. A disk that was already missing at start-up is not waited for. */
    synchronized boolean keepsAgentAlive() {
        return origin == Origin.BACKGROUND && (state == JobState.RUNNING || state == JobState.AWAITING_DISK);
    }

    /** Puts an engine under the control of this job, and applies a pause or stop that came before it. */
    synchronized void attach(RunningDownload started) {
        engine = started;
        progress = null;
        switch (state) {
            case RUNNING -> {}
            case SUSPENDED -> started.pause();
            case STOPPING, CANCELLING -> started.cancel();
            default -> throw new IllegalStateException("a job that is " + state + " has no worker");
        }
    }

    synchronized void setProgress(AgentEvent.Progress latest) {
        engine = null;
        step = null;
        progress = latest;
    }

    /** Records why the job waits for another download of its content; null when it no longer does. */
    synchronized void setQueued(@Nullable String reason) {
        queuedReason = reason;
        if (reason != null) engine = null;
    }

    /** Records what the publisher did to the version that the job waits for; null if nothing is known. */
    synchronized void setLossCause(@Nullable String cause) {
        lossCause = cause;
    }

    /** Changes the request. Data that the new one does not continue becomes that of a displaced job. */
    synchronized void retarget(FetchRequest.Tree next) {
        if (!request.sharesPartialData(next)) {
            if (hasData) {
                Job overtaken = new Job(request, origin, JobState.PAUSED, null, null);
                overtaken.hasData = true;
                displaced = overtaken;
            }
            hasData = false;
            engine = null;
            queuedReason = null;
            lossCause = null;
        }
        request = next;
    }

    /** Records the local work that is under way; null for none. */
    synchronized void setStep(@Nullable StepProgress next) {
        step = next;
    }

    synchronized void pause() throws AgentException {
        switch (state) {
            case RUNNING -> command(JobState.SUSPENDED, RunningDownload::pause);
            case QUEUED -> moveTo(JobState.PAUSED);
            case AWAITING_DISK -> moveTo(JobState.FAILED);
            case PARTIAL -> throw JobErrors.alreadyPartial(request);
            case FINISHED -> throw JobErrors.alreadyFinished(request);
            case SUSPENDED, STOPPING, CANCELLING, PAUSED, FAILED, CANCELLED -> {}
        }
    }

    /** Returns false if the job has no worker, so that a new job has to replace it. */
    synchronized boolean resume() throws AgentException {
        if (state == JobState.FINISHED) throw JobErrors.alreadyFinished(request);
        if (state == JobState.SUSPENDED) command(JobState.RUNNING, RunningDownload::resume);
        return state.hasWorker();
    }

    /** Cancels the job; a finished job stays finished. */
    synchronized void cancel() {
        switch (state) {
            case RUNNING, SUSPENDED, STOPPING -> command(JobState.CANCELLING, RunningDownload::cancel);
            case QUEUED, AWAITING_DISK, PAUSED, FAILED, PARTIAL -> moveTo(JobState.CANCELLED);
            case CANCELLING, CANCELLED, FINISHED -> {}
        }
    }

    /** Stops the worker because the agent is shutting down. */
    synchronized void stop() {
        if (state == JobState.RUNNING || state == JobState.SUSPENDED)
            command(JobState.STOPPING, RunningDownload::cancel);
    }

    /** Leaves the states that have a worker. */
    synchronized void end(JobOutcome outcome) {
        moveTo(stateAfter(outcome));
        engine = null;
        progress = null;
        queuedReason = null;
        step = null;
        if (outcome instanceof JobOutcome.Completed completed)
            report = completed.result().report();
        if (outcome instanceof JobOutcome.Failed failed) problem = failed.problem();
    }

    @GuardedBy("this")
    private JobState stateAfter(JobOutcome outcome) {
        return switch (outcome) {
            case JobOutcome.Completed(JobResult result) when result.isFinished() -> JobState.FINISHED;
            case JobOutcome _ when state == JobState.CANCELLING -> JobState.CANCELLED;
            case JobOutcome.Completed _ ->
                request.options().pauseAtPercent() == null ? JobState.PARTIAL : JobState.PAUSED;
            case JobOutcome _ when state == JobState.STOPPING -> JobState.QUEUED;
            case JobOutcome.Failed failed
            when failed.isDiskFailure() && hasData && keepsAgentAlive() -> JobState.AWAITING_DISK;
            case JobOutcome.Failed _ -> JobState.FAILED;
            case JobOutcome.Interrupted _ -> JobState.PAUSED;
        };
    }

    /** Wakes the callers of {@link #awaitWorkerExit}, after the final state has been stored. */
    void workerExited() {
        workerExit.countDown();
    }

    /** Returns false if the worker is still there after the timeout. */
    boolean awaitWorkerExit(Duration timeout) throws InterruptedException {
        return workerExit.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @GuardedBy("this")
    private void command(JobState next, Consumer<RunningDownload> command) {
        moveTo(next);
        if (engine != null) command.accept(engine);
    }

    @GuardedBy("this")
    private void moveTo(JobState next) {
        if (!state.mayBecome(next)) throw new IllegalStateException("a job cannot go from " + state + " to " + next);
        state = next;
    }
}
