package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.download.transfer.FetchReporter;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.diagnosis.Diagnosis;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import dev.fileswarm.agent.swarm.diagnosis.Line;
import dev.fileswarm.agent.swarm.diagnosis.Measurements;
import dev.fileswarm.agent.swarm.diagnosis.ProcessorLoad;
import dev.fileswarm.agent.swarm.download.engine.DownloadProgress;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes jobs for {@code fileswarm downloads} and {@code fileswarm why}. */
@NullMarked
final class JobReports {
    static final Comparator<Job> BY_NAME = Comparator.comparing(
                    (Job job) -> job.request().fileName())
            .thenComparing(job -> job.request().folder());

    private JobReports() {}

    /** @param bytesOnDisk reads how much of an unfinished job is on disk; called only if no engine tells that */
    static DownloadStatus status(Job.Snapshot job, LongSupplier bytesOnDisk) {
        RunningDownload engine = job.engine();
        StepProgress step = job.step();
        if (step != null && step.bytesTotal() > 0)
            return idleStatus(job, bytesOnDisk, step.name() + ", " + step.percent() + "%");
        AgentEvent.Progress progress = engine == null ? job.progress() : progress(job, engine.progress());
        if (progress == null) return idleStatus(job, bytesOnDisk, job.queuedReason());
        boolean isFetchingIndex =
                engine != null && !engine.content().equals(job.request().contentId());
        if (isFetchingIndex) return idleStatus(job, bytesOnDisk, progress.waitingFor());
        return new DownloadStatus(
                job.request().fileName(),
                job.request().folder(),
                job.request().content(),
                label(job.state()),
                progress.bytes(),
                progress.totalBytes(),
                job.state() == JobState.RUNNING ? progress.bytesPerSecond() : 0,
                progress.secondsLeft(),
                progress.peers(),
                progress.waitingFor(),
                job.problem(),
                job.report(),
                job.request().subscribedVersion().orElse(null));
    }

    static AgentEvent.Progress progress(Job.Snapshot job, DownloadProgress ofEngine) {
        AgentEvent.Progress progress = FetchReporter.event(ofEngine);
        return job.lossCause() == null ? progress : progress.waitingBecause(job.lossCause());
    }

    static String moved(FetchRequest.Tree lost, FetchRequest.Tree successor) {
        return lost.tree().reference() + " is no longer available, and its tag has moved; downloading "
                + successor.tree().reference() + " instead";
    }

    /** The status of a job whose target no engine is filling. */
    static DownloadStatus idleStatus(Job.Snapshot job, LongSupplier bytesOnDisk, @Nullable String waitingFor) {
        long totalBytes = job.request().contentId().sizeBytes();
        return new DownloadStatus(
                job.request().fileName(),
                job.request().folder(),
                job.request().content(),
                label(job.state()),
                job.state() == JobState.FINISHED ? totalBytes : bytesOnDisk.getAsLong(),
                totalBytes,
                0,
                null,
                List.of(),
                waitingFor,
                job.problem(),
                job.report(),
                job.request().subscribedVersion().orElse(null));
    }

    static DownloadStatus statusOfDeleted(FormerFiles.Kept kept) {
        return new DownloadStatus(
                kept.name(),
                kept.folder(),
                kept.content().toString(),
                DownloadStatus.DELETED,
                0,
                kept.content().sizeBytes(),
                0,
                null,
                List.of(),
                null,
                null,
                null,
                null);
    }

    /**
     * Explains what limits the job, the main cause first. Waits for the engine to take its measurements.
     *
     * @param total the traffic of all downloads of the agent
     */
    static List<Finding> findings(Job.Snapshot job, Line total, ProcessorLoad load) throws InterruptedException {
        StepProgress step = job.step();
        if (step != null) {
            if (step.name().equals(StepProgress.SYNCING)) return List.of(new Finding.Naming());
            return Stream.concat(Stream.<Finding>of(new Finding.LocalStep(step)), load.shortage().stream())
                    .toList();
        }
        RunningDownload engine = job.engine();
        Optional<Measurements> measurements = engine == null ? Optional.empty() : engine.measure();
        if (measurements.isEmpty()) return List.of(idleFinding(job));
        return Diagnosis.of(measurements.get(), total, load).stream()
                .map(finding -> explained(finding, job.lossCause()))
                .toList();
    }

    private static Finding explained(Finding finding, @Nullable String lossCause) {
        boolean lacksSource = finding instanceof Finding.NoSource
                || finding instanceof Finding.NoHolder
                || finding instanceof Finding.NoManifest;
        return lacksSource && lossCause != null ? new Finding.Lost(finding, lossCause) : finding;
    }

    /** The finding for a job that has no engine to measure. */
    static Finding idleFinding(Job.Snapshot job) {
        return switch (job.state()) {
            case RUNNING, STOPPING, CANCELLING ->
                job.queuedReason() == null ? new Finding.Growing(0) : new Finding.Reaching(job.queuedReason());
            case QUEUED -> new Finding.NoAgent();
            case SUSPENDED, PAUSED, CANCELLED -> new Finding.Paused();
            case FAILED, AWAITING_DISK -> new Finding.Failed(Objects.requireNonNull(job.problem()));
            case PARTIAL -> new Finding.Partial();
            case FINISHED -> new Finding.Finished();
        };
    }

    private static String label(JobState state) {
        return switch (state) {
            case RUNNING, STOPPING, CANCELLING, QUEUED -> DownloadStatus.RUNNING;
            case SUSPENDED, PAUSED, CANCELLED -> DownloadStatus.PAUSED;
            case FAILED, AWAITING_DISK -> DownloadStatus.FAILED;
            case PARTIAL -> DownloadStatus.PARTIAL;
            case FINISHED -> DownloadStatus.FINISHED;
        };
    }
}
