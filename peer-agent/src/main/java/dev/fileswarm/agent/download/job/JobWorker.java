package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.download.partial.UnfinishedFiles;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.JobResult;
import dev.fileswarm.agent.download.transfer.JobTarget;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.StepMeter;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs one job on the calling thread, and passes what its target reports to the {@link JobTable}. */
@NullMarked
final class JobWorker implements JobControl {
    /** Ends a download whose version is lost, and whose tag has moved. */
    private static final class OvertakenException extends RuntimeException {
        final FetchRequest.Tree lost;
        final FetchRequest.Tree successor;

        OvertakenException(FetchRequest.Tree lost, FetchRequest.Tree next) {
            super("overtaken by " + next.tree().reference());
            this.lost = lost;
            // The target's options also name the data of former downloads, which the job does not store.
            this.successor = new FetchRequest.Tree(next.content(), next.tree(), lost.destination(), lost.options());
        }
    }

    /** Ends a download whose file has changed. Unlike a tag, a file's name does not ask for whatever is newest. */
    private static final class ReplacedException extends RuntimeException {
        final FetchRequest.File successor;
        final String why;

        ReplacedException(FetchRequest.File successor, String why) {
            super(why);
            this.successor = successor;
            this.why = why;
        }
    }

    private final Job job;
    private final Function<FetchRequest, JobTarget> targets;
    private final JobTable table;
    private final UnfinishedFiles unfinished;
    private final FormerFiles formerFiles;
    private final Consumer<String> notices;
    private final Runnable onEngineStart;

    JobWorker(
            Job job,
            Function<FetchRequest, JobTarget> targets,
            JobTable table,
            UnfinishedFiles unfinished,
            FormerFiles formerFiles,
            Consumer<String> notices,
            Runnable onEngineStart) {
        this.job = job;
        this.targets = targets;
        this.table = table;
        this.unfinished = unfinished;
        this.formerFiles = formerFiles;
        this.notices = notices;
        this.onEngineStart = onEngineStart;
    }

    /** Downloads the target. The job has no worker afterwards, however this method ends. */
    FetchReport run(AgentListener listener) throws AgentException, IOException, InterruptedException {
        JobOutcome outcome = new JobOutcome.Interrupted();
        try {
            StepMeter steps = new StepMeter(System::nanoTime);
            JobResult result = download(event -> {
                if (event instanceof AgentEvent.Hashing || event instanceof AgentEvent.Progress)
                    job.setStep(steps.follow(event));
                listener.on(event);
            });
            outcome = new JobOutcome.Completed(result);
            return result.report();
        } catch (AgentException | IOException | RuntimeException | Error e) {
            FatalErrors.exitIfFatal(e);
            outcome = JobOutcome.Failed.of(e);
            throw e;
        } catch (InterruptedException e) {
            if (job.state().isCancelled()) throw JobErrors.cancelled(job.request());
            throw e;
        } finally {
            end(outcome);
        }
    }

    private JobResult download(AgentListener listener) throws AgentException, IOException, InterruptedException {
        try {
            if (!job.isForeground()) recordDisplaced();
            JobResult result = downloadFollowingTag(listener);
            if (result.isFinished()) formerFiles.delete(job.request(), listener);
            return result;
        } catch (ReplacedException e) {
            throw JobErrors.replaced(e.successor, e.why);
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        } catch (CancellationException e) {
            throw (InterruptedException) new InterruptedException("cancelled").initCause(e);
        }
    }

    private JobResult downloadFollowingTag(AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        while (true) {
            try {
                return target().download(this, listener);
            } catch (OvertakenException e) {
                requireWanted();
                if (mayMoveTo(e.successor)) move(e.lost, e.successor, listener);
            }
        }
    }

    private void move(FetchRequest.Tree lost, FetchRequest.Tree successor, AgentListener listener) {
        if (unfinished.receivedBytes(lost) > 0) job.setHasData(true);
        if (job.hasData()) formerFiles.addOvertaken(lost, successor);
        table.retarget(job, successor);
        String note = JobReports.moved(lost, successor);
        listener.on(new AgentEvent.Note(note));
        if (!job.isForeground()) notices.accept(note);
    }

    private JobTarget target() throws StoreException {
        FetchRequest request = job.request();
        return targets.apply(request.withReuse(
                formerFiles.sourcesFor(request, job.displaced().map(Job::request))));
    }

    private void end(JobOutcome outcome) {
        try {
            if (outcome instanceof JobOutcome.Failed failed && failed.isDiskFailure())
                unfinished.closeFailed(job.request());
            if (!job.hasData() && unfinished.receivedBytes(job.request()) > 0) job.setHasData(true);
        } finally {
            try {
                table.end(job, outcome);
            } finally {
                job.workerExited();
            }
        }
    }

    private void recordDisplaced() {
        job.displaced()
                .filter(displaced -> displaced.state() != JobState.PARTIAL) // those chunks are a result, not a leftover
                .ifPresent(displaced -> formerFiles.add(displaced.request(), job.request()));
    }

    @Override
    public boolean isAwaited() {
        return job.isForeground();
    }

    @Override
    public void progressed(AgentEvent.Progress progress) {
        job.setProgress(progress);
    }

    @Override
    public boolean isPaused() {
        return job.state() == JobState.SUSPENDED;
    }

    @Override
    public void requireWanted() {
        JobState state = job.state();
        if (state == JobState.CANCELLING || state == JobState.STOPPING) throw new CancellationException("cancelled");
    }

    @Override
    public void opened(long receivedBytes) {
        if (receivedBytes == 0) table.setHasData(job, false);
        if (job.isForeground()) {
            recordDisplaced();
            table.saveForeground(job);
        }
    }

    @Override
    public void queued(@Nullable String reason) {
        job.setQueued(reason);
    }

    @Override
    public void lost(@Nullable String cause) {
        job.setLossCause(cause);
    }

    @Override
    public void overtakenBy(FetchRequest.Tree successor) {
        if (job.request() instanceof FetchRequest.Tree lost && mayMoveTo(successor))
            throw new OvertakenException(lost, successor);
    }

    @Override
    public void replacedBy(FetchRequest.File successor, String cause) {
        if (job.state() == JobState.RUNNING) throw new ReplacedException(successor, cause);
    }

    private boolean mayMoveTo(FetchRequest.Tree successor) {
        return job.state() == JobState.RUNNING && job.request().choice().equals(successor.choice());
    }

    @Override
    public void engineStarted(RunningDownload engine) {
        job.setStep(null);
        job.attach(engine);
        if (engine.content().equals(job.request().contentId())) onEngineStart.run(); // not for the index of a tree
    }

    @Override
    public void dataArrived() {
        if (!job.hasData()) table.setHasData(job, true);
    }
}
