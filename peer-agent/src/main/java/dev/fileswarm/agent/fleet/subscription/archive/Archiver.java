package dev.fileswarm.agent.fleet.subscription.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.VersionDownloader;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.fleet.subscription.worker.WorkerStatus;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps and serves the versions of an {@link ArchivePlan}, and switches to none. It downloads one version at a time, and a move of a tag
 * cancels no download. Nothing is deleted while the tags are unknown or fail verification. Thread-safe.
 */
public abstract sealed class Archiver extends FolderWorker permits FolderArchiver, BucketArchiver {
    private static final Logger log = LoggerFactory.getLogger(Archiver.class);
    static final Duration CHECK_INTERVAL = Duration.ofMinutes(2);
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    static final SubscriberProgress ARCHIVED = new SubscriberProgress(State.ARCHIVED, 0, 0, 0, 0, null);

    final ArchiveStatus archive = new ArchiveStatus();
    private final Semaphore wakeUps = new Semaphore(0);

    Archiver(Subscription subscription, ArtifactName name, Context context) {
        super(subscription, name, context);
    }

    public static Archiver of(Subscription subscription, ArtifactName name, Context context) {
        Optional<BucketPath> bucket = subscription.bucket();
        return bucket.isPresent()
                ? new BucketArchiver(subscription, name, context, bucket.get())
                : new FolderArchiver(subscription, name, context);
    }

    /** Sets the verified tags with their moves, and for each refused assignment the reason. */
    public void assign(Map<Reference, Goal> tags, Map<Reference, SignedTag> moves, Map<Assignment, Advice> refused) {
        if (archive.assign(tags, moves, refused)) wakeUps.release();
    }

    @Override
    public void reconsider() {
        archive.forgetResults();
        wakeUps.release();
    }

    @Override
    public WorkerStatus status() {
        return archive.summary(activity.progress());
    }

    /** Empty while the tags are unknown. */
    public List<Archive.Version> report() {
        return archive.report(activity.progress());
    }

    @Override
    protected void run() throws InterruptedException {
        while (!activity.isStopping()) {
            wakeUps.drainPermits();
            Duration pause = attempt();
            context.onChange().run();
            activity.onCancel(wakeUps::release);
            var _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Brings the archive up to date, and returns when to look at it again. The tags are empty while they are unknown. */
    abstract Duration pursue(Map<Reference, Goal> tags) throws AgentException, IOException, InterruptedException;

    private Duration attempt() throws InterruptedException {
        try {
            return pursue(archive.tags());
        } catch (CancellationException e) {
            log.debug("{} is not archived: {}", artifact, e.getMessage());
        } catch (AgentException | IOException | RuntimeException e) {
            FatalErrors.exitIfFatal(e);
            if (e instanceof RuntimeException) log.error("cannot update {}", path, e);
            archive.showUnfinished(problemOf(e));
        }
        return RETRY_INTERVAL;
    }

    /** Empty while the tracker cannot tell. */
    Optional<ArchivePlan> plan(Map<Reference, Goal> tags, Set<Long> held) {
        try {
            return Optional.of(ArchivePlan.of(tags, held, subscription, context));
        } catch (AgentException | IOException e) {
            archive.showUnfinished(SubscriberProgress.waitingBecause(Reasons.of(e)));
            return Optional.empty();
        }
    }

    static Set<Long> completeVersions(FolderRecord state) {
        return state.versions().stream()
                .filter(version -> version.condition() == FolderRecord.Condition.COMPLETE)
                .map(FolderRecord.Version::number)
                .collect(Collectors.toSet());
    }

    public void wake() {
        wakeUps.release();
    }

    /** Whether the plan may be out of date, so that nothing must be deleted. */
    boolean mayHaveMoved() {
        return archive.hasRefusal() || wakeUps.availablePermits() > 0;
    }

    /** Starts to show the progress of a version, until {@link #show} gives the result. */
    VersionDownloader begin(ArtifactVersion version) {
        activity.clearDownload();
        archive.begin(version.number());
        return new VersionDownloader(version, activity, context.downloadSlots(), VersionDownloader.IF_AVAILABLE);
    }

    void show(ArtifactVersion version, SubscriberProgress result) {
        boolean isNews = archive.show(version.number(), result);
        context.onChange().run();
        if (isNews && result.state() == State.FAILED)
            context.notices()
                    .accept(Advice.of("cannot archive " + version.reference() + ": ")
                            .and(result.explanation()));
    }

    /** Newest first. */
    public List<Long> archivedVersions() {
        return archive.archivedVersions();
    }

    public SubscriberProgress problemOf(Exception e) {
        if (is(e, ErrorCode.BUCKET_IN_USE) || is(e, ErrorCode.BUCKET_UNAVAILABLE))
            return SubscriberProgress.waitingBecause(Reasons.of(e));
        if (is(e, ErrorCode.NO_SOURCE) || is(e, ErrorCode.FILE_IN_USE) || isEnding(e))
            return SubscriberProgress.waiting(e.getMessage());
        return SubscriberProgress.failed(Reasons.of(e));
    }
}
