package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.tracker.Archive;
import dev.fileswarm.agent.tracker.Assignment;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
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
final class Archiver extends FolderWorker {
    private static final Logger log = LoggerFactory.getLogger(Archiver.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final SubscriberProgress ARCHIVED = new SubscriberProgress(State.ARCHIVED, 0, 0, 0, 0, null);

    private final ArchiveStatus archive = new ArchiveStatus();
    private final Semaphore wakeUps = new Semaphore(0);

    Archiver(Subscription subscription, ArtifactName name, Context context) {
        super(subscription, name, context);
    }

    /** Sets the verified tags, and for each refused assignment the reason. */
    void assign(Map<Reference, Goal> tags, Map<Assignment, Advice> refused) {
        if (archive.assign(tags, refused)) wakeUps.release();
    }

    @Override
    void reconsider() {
        archive.forgetResults();
        wakeUps.release();
    }

    @Override
    FollowerStatus.Snapshot snapshot() {
        return archive.summary(status.snapshot());
    }

    /** Empty while the tags are unknown. */
    List<Archive.Version> report() {
        return archive.report(status.snapshot());
    }

    @Override
    void run() throws InterruptedException {
        while (!status.isStopping()) {
            wakeUps.drainPermits();
            Map<Reference, Goal> tags = archive.tags();
            Duration pause = tags.isEmpty() ? CHECK_INTERVAL : pursue(tags);
            context.onChange().run();
            status.watchGoal(() -> {
                if (status.isStopping()) wakeUps.release();
            });
            var _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Returns when to look at the folder again. */
    private Duration pursue(Map<Reference, Goal> tags) throws InterruptedException {
        if (context.known().hasLostState(subscription)) {
            archive.forgetResults();
            archive.showUnfinished(SubscriberProgress.waiting(Reasons.lostState(subscription)));
            return FOLDER_BACKOFF;
        }
        try (SubscribedFolder folder = open()) {
            folder.link(null); // the folder may have been a subscriber's
            Optional<ArchivePlan> plan = plan(tags, folder);
            return plan.isPresent() && converge(plan.get(), folder) ? CHECK_INTERVAL : RETRY_INTERVAL;
        } catch (CancellationException e) {
            log.debug("{} is not archived: {}", artifact, e.getMessage());
        } catch (AgentException | IOException | RuntimeException e) {
            if (e instanceof RuntimeException) log.error("cannot update {}", path, e);
            archive.showUnfinished(problemOf(e));
        }
        return RETRY_INTERVAL;
    }

    /** Empty while the tracker cannot tell. */
    private Optional<ArchivePlan> plan(Map<Reference, Goal> tags, SubscribedFolder folder) {
        try {
            return Optional.of(ArchivePlan.of(tags, held(folder), subscription, context));
        } catch (AgentException | IOException e) {
            archive.showUnfinished(SubscriberProgress.waitingBecause(Reasons.of(e)));
            return Optional.empty();
        }
    }

    /** Returns false if a version waits for a source. */
    private boolean converge(ArchivePlan plan, SubscribedFolder folder) throws IOException, InterruptedException {
        KeptVersions versions = versionsIn(folder);
        archive.expect(plan.available().stream().map(ArtifactVersion::number).toList());
        boolean isSettled = true;
        for (ArtifactVersion version : plan.available()) {
            if (status.isStopping()) return false;
            folder.save(folder.state().archived());
            boolean wasHeld = held(folder).contains(version.number());
            SubscriberProgress result = store(version, wanted(plan, folder), versions);
            boolean isNews = archive.show(version.number(), result);
            status.assign(null);
            if (isNews && result.state() == State.FAILED)
                context.notices()
                        .accept(Advice.of("cannot archive " + version.reference() + ": ")
                                .and(result.explanation()));
            if (!wasHeld && result.equals(ARCHIVED))
                context.notices()
                        .accept(Advice.of(
                                version.reference() + " is archived in " + folder.folderOf(version.number())));
            isSettled &= result.state() != State.WAITING;
        }
        prune(versions, wanted(plan, folder));
        return isSettled;
    }

    /** The tags may have moved since the plan was made. */
    private Set<Long> wanted(ArchivePlan plan, SubscribedFolder folder) {
        Set<Long> wanted = new HashSet<>(plan.wanted(held(folder)));
        if (archive.hasRefusal() || wakeUps.availablePermits() > 0) wanted.addAll(held(folder));
        return wanted;
    }

    private SubscriberProgress store(ArtifactVersion version, Set<Long> wanted, KeptVersions versions)
            throws InterruptedException {
        status.assign(Goal.released(version, version.number()));
        var _ = status.awaitGoal(Duration.ZERO);
        try {
            Changes left = versions.stage(
                    version,
                    wanted,
                    new VersionDownloader(version, status, context.downloadSlots(), VersionDownloader.IF_AVAILABLE));
            return left.isEmpty() ? ARCHIVED : SubscriberProgress.waiting(Reasons.missing(left, version.number()));
        } catch (AgentException | IOException e) {
            return problemOf(e);
        }
    }

    private SubscriberProgress problemOf(Exception e) {
        if (is(e, ErrorCode.NO_SOURCE) || is(e, ErrorCode.FILE_IN_USE) || isEnding(e))
            return SubscriberProgress.waiting(e.getMessage());
        return SubscriberProgress.failed(Reasons.of(e));
    }

    private static Set<Long> held(SubscribedFolder folder) {
        return folder.state().versions().stream()
                .filter(version -> version.condition() == FolderRecord.Condition.COMPLETE)
                .map(FolderRecord.Version::number)
                .collect(Collectors.toSet());
    }
}
