package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.attach.server.Roster;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the folder of one artifact at its newest goal, and checks it periodically. Thread-safe. */
final class Follower extends FolderWorker {
    private static final Logger log = LoggerFactory.getLogger(Follower.class);

    private static final Duration MIN_CHECK_INTERVAL = Duration.ofSeconds(15);

    /** A check takes a few microseconds a file, so this keeps it near 1 % of the time. */
    private static final Duration CHECK_INTERVAL_PER_FILE = Duration.ofMillis(1);

    private final boolean isRetry;
    private final Consumers consumers;
    private final SwitchHooks hooks;

    // Used by the follower's thread only.

    private final FirstVersion firstVersion;

    /** Also holds a failure that could not be recorded in the folder. */
    private FolderRecord.@Nullable Failure failure;

    private long receivedCounter;
    private long receivedBytes;

    Follower(Subscription subscription, ArtifactName name, Context context, boolean isRetry) {
        super(subscription, name, context);
        this.isRetry = isRetry;
        this.consumers = new Consumers(subscription, reference, status, context.holds(), context.clock());
        this.hooks = new SwitchHooks(subscription, reference, status, consumers);
        this.firstVersion = new FirstVersion(subscription, status, context);
        if (subscription.reliesOnAttachedHooks()) status.requireAttachedHook();
    }

    boolean lacksVersion() {
        return context.known().isInherited(path) || LiveVersion.in(path).isEmpty();
    }

    /** Sets the goal. A live version that has been deleted or unlinked since is restored. */
    void assign(Goal goal) {
        status.assign(goal);
        if (status.isLive() && !SubscribedFolder.linksTo(path, goal.version().number())) status.reconsider();
    }

    @Override
    void run() throws InterruptedException {
        try (consumers) {
            recover();
            Optional<Goal> goal = status.awaitGoal(Duration.ZERO);
            while (goal.isPresent()) goal = status.awaitGoal(pursue(goal.get()));
        }
    }

    /** Completes a switch that a crash has cut short, which needs no tracker. */
    private void recover() throws InterruptedException {
        if (!SubscribedFolder.isSubscribed(path)) return;
        try (SubscribedFolder folder = open()) {
            context.known().adopt(folder);
            consumers.serve(folder);
            new Activation(folder, subscription, hooks, consumers, context.notices()).resume();
            if (isRetry) folder.save(folder.state().retried());
        } catch (AgentException | IOException | CancellationException e) {
            log.info("{} is not recovered yet: {}", path, e.getMessage()); // the first goal tries again, and reports
        }
    }

    /** Returns when to look at the folder again. Only the failure of an update holds; any other ends with its cause. */
    private Duration pursue(Goal goal) throws InterruptedException {
        if (showsLostState(goal)) return FOLDER_BACKOFF;
        try (SubscribedFolder folder = open()) {
            context.known().adopt(folder);
            consumers.serve(folder);
            consumers.pursue(goal);
            converge(goal, folder);
        } catch (CancellationException e) {
            log.debug("{} is not pursued: {}", goal.version().reference(), e.getMessage());
        } catch (AgentException | IOException | RuntimeException e) {
            if (e instanceof RuntimeException) log.error("cannot update {}", path, e);
            if (is(e, ErrorCode.FILE_IN_USE)) { // an earlier follower of this folder may still be stopping
                status.show(goal, SubscriberProgress.waiting(e.getMessage()));
                return FOLDER_BACKOFF;
            }
            if (showsLostState(goal)) return FOLDER_BACKOFF;
            if (!isEnding(e) && !showsFailure(goal)) showProblem(goal, SubscriberProgress.failed(Reasons.of(e)));
        }
        return Collections.max(List.of(
                MIN_CHECK_INTERVAL,
                CHECK_INTERVAL_PER_FILE.multipliedBy(goal.version().files())));
    }

    private boolean showsLostState(Goal goal) {
        if (!context.known().hasLostState(subscription)) return false;
        showProblem(goal, SubscriberProgress.waiting(Reasons.lostState(subscription)));
        return true;
    }

    private void converge(Goal goal, SubscribedFolder folder) throws AgentException, IOException, InterruptedException {
        KeptVersions versions = versionsIn(folder);
        Optional<String> obstacle = showsFailure(goal) ? Optional.empty() : update(goal, folder, versions);
        status.showJudged(folder.state().judged());
        if (!status.isNewest(goal)) return;
        if (obstacle.isPresent()) showProblem(goal, SubscriberProgress.waiting(obstacle.get()));
        else if (!showsFailure(goal)) showOutcome(goal, folder, versions);
        if (!folder.isLive(goal.version())) tendCurrent(goal, versions);

        prune(versions, goal.versionNumbers());
    }

    /** Stages and activates the version, or records why that failed. Returns what it has to wait for. */
    private Optional<String> update(Goal goal, SubscribedFolder folder, KeptVersions versions)
            throws AgentException, IOException, InterruptedException {
        try {
            Activation activation = new Activation(folder, subscription, hooks, consumers, context.notices());
            activation.resume();
            failure = folder.state().failure();
            if (showsFailure(goal)) return Optional.empty();
            boolean isFirst = folder.state().live() == null;
            // No hook can attach before there is a version, and no canary can be chosen before there is a hook.
            boolean startsTag = subscription.reliesOnAttachedHooks() && !goal.hasLastGoodVersion();
            boolean skipsTurn = isFirst && (goal.isRollback() || startsTag) && !goal.isHalted();
            if (isFirst && !skipsTurn) firstVersion.start(goal, folder, versions, activation);
            if (!status.isNewest(goal)) return Optional.empty();
            showIfReady(goal, folder, versions);

            boolean fallsBack = goal.isHalted() && !folder.isLive(goal.version());
            ArtifactVersion version = fallsBack ? goal.fallback() : goal.version();
            if ((isFirst && fallsBack) || version == null || folder.isLive(version)) return Optional.empty();

            Changes left = versions.stage(version, goal.versionNumbers(), downloaderOf(version));
            countReceived(goal, versions.wireBytes());
            if (!left.isEmpty()) return Optional.of(Reasons.missing(left, version.number()));
            if (status.isNewest(goal) && (goal.maySwitch() || fallsBack || skipsTurn)) {
                versions.sealBeforeSwitch(version.number());
                activate(version, goal, activation, folder);
                showIfReady(goal, folder, versions);
            }
        } catch (AgentException | IOException e) {
            if (isEnding(e) || context.known().hasLostState(subscription)) throw e;
            fail(goal, Reasons.of(e));
            folder.save(folder.state().failed(failure));
        }
        return Optional.empty();
    }

    /** A machine on the last good version is ready while the rollout waits for a person. */
    private void showIfReady(Goal goal, SubscribedFolder folder, KeptVersions versions)
            throws IOException, InterruptedException {
        ArtifactVersion lastGood = goal.fallback();
        if (goal.isHeld() && lastGood != null && folder.isLive(lastGood) && versions.isIntact(lastGood))
            status.showReady(goal, lastGood.number());
    }

    /** The state of the goal does not depend on this. */
    private void tendCurrent(Goal goal, KeptVersions versions) throws InterruptedException {
        try {
            versions.tendCurrent(downloaderOf(goal.version()));
        } catch (AgentException | IOException e) {
            log.warn("cannot restore the files of {}: {}", path, Reasons.of(e).text());
        }
    }

    private VersionDownloader downloaderOf(ArtifactVersion version) {
        return new VersionDownloader(version, status, context.downloadSlots(), FetchOptions.DEFAULT);
    }

    private void activate(ArtifactVersion version, Goal goal, Activation activation, SubscribedFolder folder)
            throws AgentException, IOException, InterruptedException {
        if (!consumers.awaitReconnection(goal)) return;
        // If the version kills a canary, the tracker must already know that it may have switched.
        if (goal.isCanary() && !status.showAndAwaitReport(goal, complete(goal, State.STAGED, null))) return;
        if (goal.isCanary() && !status.takeTurn(goal)) return;
        SubscribedFolder.requireUsable(path, artifact); // the download may have taken hours
        if (!hooks.isEmpty()) status.show(goal, complete(goal, State.STAGED, FollowerStatus.HOOK_IS_RUNNING));
        activation.activate(version.number(), goal);
        failure = folder.state().failure();
    }

    private void showOutcome(Goal goal, SubscribedFolder folder, KeptVersions versions)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = goal.version();
        if (!folder.isLive(version)) {
            String halt =
                    "the rollout is halted" + (folder.state().live() == null ? ", and " + firstVersion.problem() : "");
            status.show(goal, goal.isHalted() ? SubscriberProgress.waiting(halt) : complete(goal, State.STAGED, null));
            return;
        }
        Changes left = versions.checkLive(version, status.isLive(), downloaderOf(version));
        if (left.isEmpty()) showLiveOrObstacle(goal);
        else if (left.edited().isEmpty())
            showProblem(goal, SubscriberProgress.waiting(Reasons.missing(left, version.number())));
        else showProblem(goal, SubscriberProgress.failed(Advice.of(Reasons.edited(left, folder.current()))));
    }

    private void showLiveOrObstacle(Goal goal) {
        Roster.Obstacle obstacle = consumers.obstacle().orElse(null);
        if (obstacle == null) status.show(goal, complete(goal, State.LIVE, null));
        else if (obstacle.isFailure()) showProblem(goal, SubscriberProgress.failed(Advice.of(obstacle.reason())));
        else status.show(goal, complete(goal, State.STAGED, obstacle.reason()));
    }

    /** Tells the user once, although the problem is found at every check. */
    private void showProblem(Goal goal, SubscriberProgress problem) {
        if (!problem.equals(status.snapshot().progress()))
            context.notices().accept(Advice.of(reference + ": ").and(problem.explanation()));
        status.show(goal, problem);
    }

    private SubscriberProgress complete(Goal goal, State state, @Nullable String reason) {
        long size = goal.version().size();
        return new SubscriberProgress(
                state, size, size, 0, receivedCounter == goal.counter() ? receivedBytes : 0, reason);
    }

    private void countReceived(Goal goal, long bytes) {
        receivedBytes = bytes + (receivedCounter == goal.counter() ? receivedBytes : 0);
        receivedCounter = goal.counter();
    }

    private void fail(Goal goal, Advice reason) {
        failure = FolderRecord.Failure.of(goal.counter(), goal.attempt(), subscription, reason);
        context.notices().accept(Reasons.updateFailed(path, goal.version().reference(), reason));
        status.show(goal, SubscriberProgress.failed(reason));
    }

    /** Shows the failure of this try, and returns whether there is one. */
    private boolean showsFailure(Goal goal) {
        FolderRecord.Failure held = failure;
        if (held == null || !held.holdsFor(goal, subscription)) return false;
        if (held.includesRevert()) status.showReady(goal, null);
        else if (held.fatal() != null)
            status.showReady(
                    goal, LiveVersion.in(path).filter(goal::fallsBackTo).orElse(null));
        status.show(goal, SubscriberProgress.failed(held.explanation()));
        return true;
    }
}
