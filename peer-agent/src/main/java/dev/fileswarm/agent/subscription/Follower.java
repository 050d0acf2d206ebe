package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the folder of one artifact at its newest goal, on a thread of its own. Thread-safe. */
final class Follower {
    private static final Logger log = LoggerFactory.getLogger(Follower.class);
    private static final Duration LOCK_BACKOFF = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * What all followers share.
     *
     * @param notices receives a line for the user
     * @param onChange hears that a state should be reported
     */
    record Context(TreeAccess trees, Semaphore downloadSlots, Consumer<String> notices, Runnable onChange) {}

    private final Subscription subscription;
    private final Reference reference;
    private final String artifact;
    private final Path path;
    private final Context context;
    private final FollowerStatus status;
    private final Hook hook;
    private final Thread thread;

    // Used by the follower's thread only.
    /** Also holds a failure that could not be recorded in the folder. */
    private FolderRecord.@Nullable Failure failure;

    private long receivedCounter;
    private long receivedBytes;

    private Follower(Subscription subscription, ArtifactName name, Context context, boolean isRetry) {
        this.subscription = subscription;
        this.reference = subscription.pattern().of(name);
        this.artifact = reference.owner() + "/" + name;
        this.path = subscription.folderOf(name);
        this.context = context;
        this.status = new FollowerStatus(context.onChange());
        this.hook = new Hook(subscription, reference, status::isStopping);
        this.thread = Thread.ofVirtual().name("follow " + reference).unstarted(() -> run(isRetry));
    }

    /**
     * Starts to follow one artifact of a subscription.
     *
     * @param isRetry whether a failure that the folder has recorded is forgotten
     */
    static Follower start(Subscription subscription, ArtifactName name, Context context, boolean isRetry) {
        Follower follower = new Follower(subscription, name, context, isRetry);
        follower.thread.start();
        return follower;
    }

    Subscription subscription() {
        return subscription;
    }

    Reference reference() {
        return reference;
    }

    Path path() {
        return path;
    }

    FollowerStatus status() {
        return status;
    }

    /** Sets the goal. A live version that has been deleted or unlinked since is restored. */
    void assign(Goal goal) {
        status.assign(goal);
        boolean isLive = status.snapshot().progress().state() == State.LIVE;
        if (isLive && !SubscribedFolder.linksTo(path, goal.version().number())) status.reconsider(null);
    }

    /** Waits for the end after {@link FollowerStatus#stop}. A hook that was cut short runs again at the next start. */
    void awaitStop() throws InterruptedException {
        if (!thread.join(STOP_TIMEOUT)) log.warn("the subscription to {} does not stop", reference);
    }

    /** Deletes unfinished downloads. Call this after the follower has stopped. */
    void discardUnfinished() {
        if (!SubscribedFolder.isSubscribed(path)) return;
        try (SubscribedFolder folder = open()) {
            versionsIn(folder).discardUnfinished(Set.of());
        } catch (AgentException | IOException e) {
            log.warn("cannot delete the unfinished downloads in {}: {}", path, e.getMessage());
        }
    }

    private void run(boolean isRetry) {
        try {
            recover(isRetry);
            for (Optional<Goal> goal = status.awaitGoal(); goal.isPresent(); goal = status.awaitGoal())
                pursue(goal.get());
        } catch (InterruptedException e) {
            log.debug("the subscription to {} was interrupted", reference);
        }
    }

    /** Completes a switch that a crash has cut short, which needs no tracker. */
    private void recover(boolean isRetry) throws InterruptedException {
        if (!SubscribedFolder.isSubscribed(path)) return;
        try (SubscribedFolder folder = open()) {
            new Activation(folder, subscription, hook).resume();
            if (isRetry) folder.save(folder.state().failed(null));
        } catch (AgentException | IOException | CancellationException e) {
            log.info("{} is not recovered yet: {}", path, e.getMessage()); // the first goal tries again, and reports
        }
    }

    private void pursue(Goal goal) throws InterruptedException {
        if (showsFailure(goal)) return;
        try (SubscribedFolder folder = open()) {
            try {
                converge(goal, folder);
            } catch (AgentException | StoreException e) {
                if (status.isStopping() || is(e, ErrorCode.AGENT_ENDING)) return;
                fail(goal, Reasons.of(e));
                folder.save(folder.state().failed(failure));
            }
        } catch (CancellationException e) {
            log.debug("{} is not pursued: {}", goal.version().reference(), e.getMessage());
        } catch (AgentException | IOException | RuntimeException e) {
            if (e instanceof RuntimeException) log.error("cannot update {}", path, e);
            if (is(e, ErrorCode.FILE_IN_USE)) awaitLock(e);
            else if (!showsFailure(goal)) fail(goal, Reasons.of(e));
        }
    }

    /** An earlier follower of this folder may still be stopping. */
    private void awaitLock(Exception inUse) throws InterruptedException {
        Thread.sleep(LOCK_BACKOFF);
        status.reconsider(inUse.getMessage());
    }

    private static boolean is(Exception problem, ErrorCode code) {
        return problem instanceof AgentException refusal && refusal.is(code);
    }

    private void converge(Goal goal, SubscribedFolder folder) throws AgentException, IOException, InterruptedException {
        Activation activation = new Activation(folder, subscription, hook);
        KeptVersions versions = versionsIn(folder);
        activation.resume();
        failure = folder.state().failure();
        if (showsFailure(goal)) return;

        ArtifactVersion version = goal.isHalted() && !folder.isLive(goal.version()) ? goal.fallback() : goal.version();
        if (version != null && !folder.isLive(version)) {
            countReceived(
                    goal,
                    versions.stage(
                            version,
                            goal.versionNumbers(),
                            new VersionDownloader(version, status, context.downloadSlots())));
            if (!status.isNewest(goal)) return;
            if (goal.maySwitch() || goal.isHalted()) activate(version, goal, activation, folder);
        }
        if (!showsFailure(goal)) status.show(goal, outcome(goal, folder));
        versions.prune(goal.versionNumbers());
    }

    private void activate(ArtifactVersion version, Goal goal, Activation activation, SubscribedFolder folder)
            throws AgentException, IOException, InterruptedException {
        SubscribedFolder.requireUsable(path, artifact); // the download may have taken hours
        if (subscription.onUpdate() != null) status.show(goal, complete(goal, State.STAGED, "the hook is running"));
        activation.activate(version.number(), goal);
        FolderRecord.Failure ofHook = folder.state().failure();
        if (ofHook == null) context.notices().accept(version.reference() + " is live in " + folder.current());
        else fail(goal, ofHook.reason());
    }

    private SubscriberProgress outcome(Goal goal, SubscribedFolder folder) {
        if (folder.isLive(goal.version())) return complete(goal, State.LIVE, null);
        return goal.isHalted()
                ? SubscriberProgress.waiting("the rollout is halted")
                : complete(goal, State.STAGED, null);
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

    private void fail(Goal goal, String reason) {
        failure = FolderRecord.Failure.of(goal.counter(), goal.attempt(), subscription, reason);
        context.notices()
                .accept("the update of " + path + " to " + goal.version().reference() + " failed: " + reason);
        status.show(goal, SubscriberProgress.failed(reason));
    }

    /** Shows the failure of this try, and returns whether there is one. */
    private boolean showsFailure(Goal goal) {
        FolderRecord.Failure held = failure;
        if (held == null || !held.holdsFor(goal, subscription)) return false;
        status.show(goal, SubscriberProgress.failed(held.reason()));
        return true;
    }

    private SubscribedFolder open() throws AgentException, IOException {
        if (subscription.pattern().name() == null) SubscribedFolder.requireOwnOrAbsent(path);
        return SubscribedFolder.open(path, artifact);
    }

    private KeptVersions versionsIn(SubscribedFolder folder) {
        return new KeptVersions(folder, subscription, context.trees(), context.notices());
    }
}
