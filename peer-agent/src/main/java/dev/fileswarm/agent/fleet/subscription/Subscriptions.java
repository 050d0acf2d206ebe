package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.fleet.subscription.archive.Archiver;
import dev.fileswarm.agent.fleet.subscription.folder.AbandonedFolders;
import dev.fileswarm.agent.fleet.subscription.folder.FolderSweeper;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.TreeAccess;
import dev.fileswarm.agent.fleet.subscription.folder.VersionHolds;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.fleet.subscription.worker.WorkerStatus;
import dev.fileswarm.agent.service.AbandonedFolder;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.BucketAccess;
import dev.fileswarm.agent.service.DiskProblems;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FolderSettings;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.SubscriptionStatus;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.sharing.artifact.Artifacts;
import dev.fileswarm.agent.sharing.bucket.Buckets;
import dev.fileswarm.agent.tracker.FeedEvent;
import dev.fileswarm.agent.tracker.FeedListener;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerLoop;
import dev.fileswarm.protocol.TrackerFeature;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscriptions of an agent. They are followed from {@link #start}, or from the first change. Thread-safe. */
public final class Subscriptions implements SubscriptionsService, FeedListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Subscriptions.class);
    private static final int MAX_DOWNLOADS = 4;
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(15);

    private final Path home;
    private final TrackerClient tracker;
    private final Artifacts artifacts;
    private final KnownFolders known;
    private final Buckets buckets;
    private final Followers followers;
    private final Reporter reporter;
    private final TrackerSync sync;
    private final Pins pins;
    private final FolderSettings folders;
    private final TrackerLoop sweeps;
    private final ChangeSignal stateChanges = new ChangeSignal();

    /** Changed under the lock of this object. */
    private volatile SubscriptionList list;

    private volatile boolean isFollowing;

    /** For a subscription that may be mistyped, a question that names a similar artifact or tag. */
    private final Map<TagPattern, String> hints = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    /**
     * Loads the subscriptions of a home, but follows none.
     *
     * @param configured those of the settings
     * @param notices receives a line for the user when a version goes live or fails
     */
    public Subscriptions(
            Path home,
            List<Subscription> configured,
            FolderSettings folders,
            TrackerClient tracker,
            Artifacts artifacts,
            TreeAccess trees,
            Consumer<Advice> notices)
            throws AgentException, IOException {
        this.home = home;
        this.tracker = tracker;
        this.artifacts = artifacts;
        this.list = SubscriptionList.load(home, configured);
        this.buckets = trees.buckets();
        this.known = new KnownFolders(home, SubscriptionList.wasSaved(home), folders.recreatesFolders());
        this.folders = folders;
        VersionHolds holds = new VersionHolds(Clock.system(), folders.retentionGrace());
        Semaphore changes = new Semaphore(0);
        this.followers = new Followers(new FolderWorker.Context(
                trees,
                artifacts,
                tracker.rollouts(),
                known,
                new Semaphore(MAX_DOWNLOADS, /* fair= */ true),
                Clock.system(),
                holds,
                notices,
                () -> {
                    changes.release();
                    stateChanges.signal();
                }));
        this.reporter = new Reporter(tracker.subscriptions(), artifacts.lookup(), followers, changes);
        this.sync = new TrackerSync(tracker.subscriptions(), artifacts.lookup(), followers, reporter, notices);
        this.pins = new Pins(artifacts, followers);
        FolderSweeper sweeper = new FolderSweeper(
                folders,
                () -> list.all(),
                trees,
                holds,
                notices,
                () -> followers.all().forEach(FolderWorker::reconsider));
        this.sweeps = new TrackerLoop("sweep abandoned folders", SWEEP_INTERVAL, new Semaphore(0), sweeper::sweep);
    }

    /** Starts to follow the subscriptions. A home that has never had one makes no call to the tracker. */
    public synchronized void start() {
        if (!isClosed && folders.root() != null) sweeps.start();
        if (isClosed || (list.all().isEmpty() && !SubscriptionList.wasSaved(home))) return;
        list.all().forEach(known::findInherited);
        try {
            follow(list, null);
            if (!SubscriptionList.wasSaved(home)) list.save(home);
        } catch (IOException e) {
            log.warn("cannot record that this home has subscriptions: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        startLoops();
    }

    /** Whether there are subscriptions that need the agent to stay. */
    public boolean needsAgent() {
        return isFollowing && !list.all().isEmpty();
    }

    @Override
    public synchronized void subscribe(Subscription subscription)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        SubscriptionList before = list;
        SubscriptionList after = before.with(subscription);
        if (subscription.pinsVersion()) {
            pin(subscription, after);
            return;
        }
        if (subscription.archive()) TrackerProblems.requireFeature(tracker, TrackerFeature.ARCHIVES, "--archive");
        if (subscription.attachable())
            TrackerProblems.requireFeature(tracker, TrackerFeature.ATTACHABLE, "--attachable");
        artifacts.lookup().pinOwner(subscription.pattern().owner());
        if (subscription.bucket().isEmpty()) setUpFolder(subscription);
        change(after, subscription);
        try {
            sync.sync();
            findHint(subscription.pattern());
        } catch (TrackerException e) {
            if (e.isPassing() && !e.isQuotaExceeded()) return;
            change(before, null);
            throw SubscriptionErrors.of(e);
        } finally {
            startLoops();
        }
    }

    /** The tracker hears in the background that the folder no longer follows a tag. */
    @GuardedBy("this")
    private void pin(Subscription pin, SubscriptionList after)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = pins.require(pin);
        setUpFolder(pin);
        change(after, pin);
        pins.assign(pin, version);
        startLoops();
    }

    private void setUpFolder(Subscription subscription) throws AgentException, IOException {
        requireFolder(subscription);
        known.findInherited(subscription);
        known.setUp(subscription);
    }

    @Override
    public synchronized BucketAccess checkBucket(BucketPath prefix)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        try {
            return buckets.check(prefix).withUnserved(unservedIn(prefix));
        } catch (AgentException e) {
            buckets.retain(list.buckets()); // the next try reads the AWS files again
            throw new AgentException(
                    e.kind(),
                    e.code(),
                    String.valueOf(e.getMessage()),
                    e.advice()
                            .and("; the agent reads its variables when it starts, so after changing one: ")
                            .command("stop"));
        }
    }

    private List<String> unservedIn(BucketPath prefix) throws AgentException, IOException, InterruptedException {
        if (!isFollowing) return List.of();
        Set<String> served = list().stream()
                .filter(status -> status.wantedVersion() != null)
                .map(SubscriptionStatus::folder)
                .collect(Collectors.toSet());
        Set<String> unserved = new TreeSet<>();
        for (Subscription subscription : list.all()) {
            if (subscription.bucket().equals(Optional.of(prefix)))
                unserved.addAll(buckets.storedArtifacts(prefix, subscription.pattern(), served));
        }
        return List.copyOf(unserved);
    }

    /**
     * Waits for the tracker's first answer after {@link #start}, and returns why a subscription has no version. Empty if it has one
     * on disk or on its way, and for pins and archives.
     */
    public Optional<Advice> awaitWhyEmpty(Subscription subscription) throws InterruptedException {
        if (subscription.pinsVersion() || subscription.archive()) return Optional.empty();
        sync.awaitFirstRound();
        try {
            if (isEmpty(subscription) && sync.problemOf(subscription) == null) findHint(subscription.pattern());
        } catch (IOException e) {
            log.debug("cannot look for a name like {}: {}", subscription.reference(), e.getMessage());
        }
        return isEmpty(subscription) ? Optional.of(whyUnassigned(subscription)) : Optional.empty();
    }

    private boolean isEmpty(Subscription subscription) {
        return followers.all().stream()
                .filter(worker -> worker.subscription().equals(subscription))
                .allMatch(worker -> worker.status().progress() == null
                        && !Files.exists(worker.path().resolve(SubscribedFolder.CURRENT)));
    }

    private void findHint(TagPattern pattern) throws IOException {
        hints.remove(pattern);
        if (pattern.name() == null) return;
        try {
            artifacts.lookup().resolve(pattern.of(pattern.name()));
        } catch (AgentException e) {
            if (e.advice().kind() == Advice.Kind.CORRECTION)
                hints.put(pattern, e.advice().text());
        }
    }

    /** Creates the folder, and fails if the subscription cannot use it. */
    public static void requireFolder(Subscription subscription) throws AgentException, IOException {
        TagPattern pattern = subscription.pattern();
        Path folder = subscription.folderPath();
        try {
            if (Files.exists(folder) && !Files.isDirectory(folder)) {
                throw new AgentException(ErrorCode.FILE_EXISTS, folder + " is not a folder", "choose another folder");
            }
            if (pattern.name() != null) SubscribedFolder.requireUsable(folder, pattern.owner() + "/" + pattern.name());
            if (!Files.isDirectory(folder)) Files.createDirectories(folder);
            folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
            if (!subscription.archive()) SubscribedFolder.requireSymbolicLinks(folder);
        } catch (FileSystemException e) {
            throw DiskProblems.of(StoreException.of(e, "write", folder));
        }
    }

    @Override
    public synchronized Subscription unsubscribe(String referenceOrFolder)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        Subscription removed = list.findStored(referenceOrFolder);
        if (isFollowing) {
            change(list.without(removed), null);
        } else { // an agent that lives for this command must not begin the other subscriptions' updates
            list.without(removed).save(home);
            list = list.without(removed);
            sync.setSubscriptions(list.all());
        }
        try {
            sync.sync();
        } catch (TrackerException e) {
            sync.loop().wake(); // it is told later, at the latest when the agent next starts
        }
        return removed;
    }

    @GuardedBy("this")
    private void change(SubscriptionList next, @Nullable Subscription retried)
            throws AgentException, IOException, InterruptedException {
        try {
            if (!next.equals(list) || !SubscriptionList.wasSaved(home)) next.save(home); // a retry needs no room
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        }
        follow(next, retried);
    }

    @GuardedBy("this")
    private void follow(SubscriptionList next, @Nullable Subscription retried) throws InterruptedException {
        list = next;
        isFollowing = true;
        known.retain(next.all());
        followers.follow(next.all(), retried);
        buckets.retain(list.buckets());
        sync.setSubscriptions(next.all());
        stateChanges.signal();
    }

    private void startLoops() {
        sync.loop().start();
        sync.loop().wake();
        reporter.loop().start();
        pins.loop().start();
        pins.loop().wake();
    }

    @GuardedBy("this")
    private void requireOpen() throws AgentException {
        if (isClosed) throw new AgentException(ErrorCode.AGENT_ENDING, "the agent is shutting down", "try again");
    }

    @Override
    public List<SubscriptionStatus> list() {
        SubscriptionList subscriptions = list;
        if (!isFollowing) return subscriptions.statusesOnDisk();
        List<FolderWorker> all = followers.all();
        List<SubscriptionStatus> statuses = new ArrayList<>();
        for (Subscription subscription : subscriptions.all()) {
            SubscriberProgress unassigned = SubscriberProgress.waitingBecause(whyUnassigned(subscription));
            List<SubscriptionStatus> own = all.stream()
                    .filter(follower -> follower.subscription().equals(subscription))
                    .map(follower -> statusOf(follower, subscriptions, unassigned))
                    .sorted(Comparator.comparing(SubscriptionStatus::artifact))
                    .toList();
            statuses.addAll(own.isEmpty() ? List.of(subscriptions.emptyStatus(subscription, unassigned)) : own);
        }
        return statuses;
    }

    @Override
    public List<AbandonedFolder> abandonedFolders() {
        return AbandonedFolders.find(folders, list.all());
    }

    @Override
    public long awaitChange(long seen, long timeoutMillis) throws InterruptedException {
        return stateChanges.await(seen, Duration.ofMillis(timeoutMillis));
    }

    private Advice whyUnassigned(Subscription subscription) {
        if (known.hasLostState(subscription)) return Advice.of(Reasons.lostState(subscription));
        if (subscription.pinsVersion()) return pins.whyUnassigned(subscription);
        String hint = hints.get(subscription.pattern());
        return Objects.requireNonNullElse(
                sync.problemOf(subscription),
                Advice.of(
                        "nothing has been pushed" + (subscription.followedTag().isPresent() ? " to this tag" : "")
                                + (hint == null ? "" : "; " + hint)));
    }

    private SubscriptionStatus statusOf(
            FolderWorker follower, SubscriptionList subscriptions, SubscriberProgress unassigned) {
        WorkerStatus status = follower.status();
        SubscriberProgress withoutGoal = artifacts.grants().isRevoked(follower.reference())
                ? SubscriberProgress.waiting(Reasons.noLongerReader(follower.reference()))
                : unassigned;
        return subscriptions.status(
                follower.subscription(),
                follower.reference().name(),
                follower.settledVersion().orElse(null),
                status.wantedVersion(),
                status.readyVersion(),
                Objects.requireNonNullElse(status.progress(), withoutGoal),
                follower.leftovers(),
                follower instanceof Archiver archiver ? archiver.archivedVersions() : List.of(),
                status.attachments(),
                status.serving());
    }

    @Override
    public void on(FeedEvent event) {
        if (event instanceof FeedEvent.Opened || event instanceof FeedEvent.Resync) sync.reconnected();
        if (event instanceof FeedEvent.Opened || event instanceof FeedEvent.ReadersChanged)
            pins.loop().wake();
        if (event instanceof FeedEvent.Assigned || event instanceof FeedEvent.ReadersChanged)
            sync.loop().wake();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        boolean wasInterrupted = Thread.interrupted();
        try {
            followers.close();
            sweeps.stop();
            sync.loop().stop();
            reporter.loop().stop();
            pins.loop().stop();
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
