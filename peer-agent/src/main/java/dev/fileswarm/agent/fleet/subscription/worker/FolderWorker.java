package dev.fileswarm.agent.fleet.subscription.worker;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.fleet.subscription.folder.Activity;
import dev.fileswarm.agent.fleet.subscription.folder.ContentCheck;
import dev.fileswarm.agent.fleet.subscription.folder.Inventory;
import dev.fileswarm.agent.fleet.subscription.folder.KeptVersions;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.TreeAccess;
import dev.fileswarm.agent.fleet.subscription.folder.VersionStore;
import dev.fileswarm.agent.fleet.subscription.folder.VersionsInUse;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus.Leftover;
import dev.fileswarm.agent.tracker.RolloutClient;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the folder of one artifact up to date, on a thread of its own. Thread-safe. */
public abstract class FolderWorker {
    private static final Logger log = LoggerFactory.getLogger(FolderWorker.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    // Estimates, since the duration of a pass includes its downloads and hooks.
    private static final long CHECK_NANOS_PER_FILE = 4_000;
    private static final long MIN_CHECK_NANOS = 1_000_000;

    /**
     * What all workers share.
     *
     * @param notices receives a line for the user
     * @param onChange hears that a state should be reported
     */
    public record Context(
            TreeAccess trees,
            Artifacts artifacts,
            RolloutClient rollouts,
            KnownFolders known,
            Semaphore downloadSlots,
            Clock clock,
            VersionsInUse inUse,
            Consumer<Advice> notices,
            Runnable onChange) {}

    protected final Subscription subscription;
    protected final Reference reference;
    protected final ArtifactId artifact;
    protected final Path path;
    protected final Context context;
    protected final Activity activity = new Activity();

    private final ContentCheck contents;
    private final Inventory inventory;
    private final WorkBudget.Job checks;
    private volatile @Nullable Thread thread;
    private volatile boolean hasSetPatterns;
    private volatile List<Leftover> leftovers = List.of();

    protected FolderWorker(Subscription subscription, ArtifactName name, Context context) {
        this.subscription = subscription;
        this.reference = subscription.pattern().of(name);
        this.artifact = reference.artifact();
        this.path = subscription.bucket().isPresent()
                ? context.trees().buckets().transit().folderOf(reference)
                : subscription.folderOf(name);
        this.context = context;
        this.checks = context.trees().work().newJob();

        this.contents = new ContentCheck(activity);
        this.inventory = new Inventory(subscription, context.trees(), context.artifacts(), contents);
    }

    public void start() {
        thread = Supervisor.start("follow " + reference, () -> {
            try {
                run();
            } finally {
                checks.release();
            }
        });
    }

    /** Returns the interval, or a longer time if the agent has too many files to check. */
    public Duration pauseAfterCheck(long files, Duration interval) {
        long costNanos = Math.max(MIN_CHECK_NANOS, files * CHECK_NANOS_PER_FILE);
        return Duration.ofNanos(checks.pauseAfter(WorkBudget.Kind.SUBSCRIPTIONS, costNanos, interval.toNanos()));
    }

    /** Works until {@link Activity#stop}. */
    protected abstract void run() throws InterruptedException;

    /** Checks the folder again now. */
    public abstract void reconsider();

    public abstract WorkerStatus status();

    /** The version at which the last switch has ended. An archive has none. */
    public Optional<Long> settledVersion() {
        return Optional.empty();
    }

    /** The old versions that retention has had to leave. */
    public List<Leftover> leftovers() {
        return leftovers;
    }

    public Subscription subscription() {
        return subscription;
    }

    public Reference reference() {
        return reference;
    }

    public Path path() {
        return path;
    }

    public Activity activity() {
        return activity;
    }

    protected void interrupt() {
        Objects.requireNonNull(thread).interrupt();
    }

    /** Waits for the end after {@link Activity#stop}. A hook that was cut short runs again at the next start. */
    public void awaitStop() throws InterruptedException {
        if (!Objects.requireNonNull(thread)
                .join(STOP_TIMEOUT.plus(
                        ServerCommand.timeToStop(subscription.workload().server()))))
            log.warn("the subscription to {} does not stop", reference);
    }

    /** Deletes unfinished downloads and the spare. Call this after the follower has stopped. */
    public void discardUnfinished() throws InterruptedException {
        if (!SubscribedFolder.isSubscribed(path)) return;
        try (SubscribedFolder folder = open()) {
            versionsIn(folder).retention().discardPreparations();
        } catch (AgentException | IOException | CancellationException e) {
            log.warn("cannot delete the unfinished downloads in {}: {}", path, e.getMessage());
        }
    }

    /** Applies the retention rule, and tells the user once what it had to leave. */
    public void prune(KeptVersions versions, Set<Long> wanted) throws IOException, InterruptedException {
        List<String> known = leftovers.stream().map(Leftover::folder).toList();
        leftovers = List.copyOf(versions.prune(wanted));
        for (Leftover left : leftovers) {
            if (!known.contains(left.folder()))
                context.notices().accept(Advice.of("kept " + left.folder() + ": " + left.reason()));
        }
    }

    public boolean isEnding(Exception problem) {
        return activity.isStopping() || is(problem, ErrorCode.AGENT_ENDING);
    }

    protected static boolean is(Exception problem, ErrorCode code) {
        return problem instanceof AgentException refusal && refusal.is(code);
    }

    public SubscribedFolder open() throws AgentException, IOException {
        if (subscription.pattern().name() == null) SubscribedFolder.requireOwnOrAbsent(path);
        SubscribedFolder folder =
                SubscribedFolder.open(path, artifact, subscription.storage().umaskToApply());
        context.known().remember(subscription);
        // Of several agents, the last to start decides. Otherwise each would undo the others' work in every pass.
        if (!hasSetPatterns || folder.state().versions().isEmpty()) setPatterns(folder);
        return folder;
    }

    private void setPatterns(SubscribedFolder folder) {
        try {
            folder.save(folder.state().selecting(subscription.paths()));
            hasSetPatterns = true;
        } catch (IOException e) {
            log.warn("cannot record the patterns of {} yet: {}", path, e.getMessage());
            folder.saveLater(folder.state().selecting(subscription.paths()));
        }
    }

    public KeptVersions versionsIn(SubscribedFolder folder) {
        return new KeptVersions(
                folder,
                subscription,
                new VersionStore(
                        folder,
                        subscription,
                        context.trees(),
                        context.artifacts().lookup(),
                        contents,
                        inventory),
                context.inUse(),
                activity,
                context.notices());
    }
}
