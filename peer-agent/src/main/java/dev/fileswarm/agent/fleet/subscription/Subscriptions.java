package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.bucket.archive.Buckets;
import dev.fileswarm.agent.fleet.subscription.folder.AbandonedFolders;
import dev.fileswarm.agent.fleet.subscription.folder.FolderSweeper;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.fleet.subscription.folder.TreeAccess;
import dev.fileswarm.agent.fleet.subscription.folder.VersionsInUse;
import dev.fileswarm.agent.fleet.subscription.worker.FolderWorker;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedListener;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.TrackerLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an agent's list of subscriptions, and applies its changes. They are followed from {@link #start}, or from the first change. Thread-safe. */
public final class Subscriptions implements SubscriptionsService, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Subscriptions.class);
    private static final int MAX_DOWNLOADS = 4;
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(15);

    /** The release of a lock is not announced. */
    private static final Duration LEASE_INTERVAL = Duration.ofMillis(500);

    private final Path home;
    private final VersionLookup lookup;
    private final KnownFolders known;
    private final Buckets buckets;
    private final Followers followers;
    private final TrackerSync sync;
    private final Pins pins;
    private final TrackerLoops loops;
    private final SubscriptionStatuses statuses;
    private final FolderSettings folders;
    private final TrackerLoop sweeps;
    private final Supervisors supervisors;
    private final TrackerLoop leases;
    private final ChangeSignal stateChanges = new ChangeSignal();

    /** Changed under the lock of this object. */
    private volatile SubscriptionList list;

    private volatile boolean isFollowing;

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
        this.lookup = artifacts.lookup();
        this.list = SubscriptionList.load(home, configured);
        this.buckets = trees.buckets();
        this.known = new KnownFolders(home, SubscriptionList.wasSaved(home), folders.recreatesFolders());
        this.folders = folders;
        VersionsInUse inUse = new VersionsInUse(Clock.system(), folders.retentionGrace());
        Semaphore changes = new Semaphore(0);
        this.followers = new Followers(new FolderWorker.Context(
                trees,
                artifacts,
                tracker.rollouts(),
                known,
                new Semaphore(MAX_DOWNLOADS, /* fair= */ true),
                Clock.system(),
                inUse,
                notices,
                () -> {
                    changes.release();
                    stateChanges.signal();
                }));
        Reporter reporter = new Reporter(tracker.subscriptions(), lookup, followers, changes);
        this.sync = new TrackerSync(tracker.subscriptions(), lookup, followers, reporter, notices);
        this.pins = new Pins(artifacts, followers);
        this.loops = new TrackerLoops(sync, reporter, pins);
        this.statuses = new SubscriptionStatuses(followers, sync, pins, known, artifacts, buckets);
        FolderSweeper sweeper = new FolderSweeper(
                folders,
                () -> list.all(),
                trees,
                inUse,
                notices,
                () -> followers.all().forEach(FolderWorker::reconsider));
        WorkBudget.Job sweeping = trees.work().newJob();
        this.sweeps = new TrackerLoop(
                "sweep abandoned folders",
                SWEEP_INTERVAL,
                new Semaphore(0),
                () -> sweeping.runIfDue(WorkBudget.Kind.WAITING, SWEEP_INTERVAL, sweeper::sweep));
        this.supervisors = new Supervisors(home, followers, Clock.system());
        this.leases = new TrackerLoop(
                "watch supervisors", LEASE_INTERVAL, new Semaphore(0), () -> dismiss(supervisors::hasExpired));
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
        loops.start();
    }

    /** What must hear the tracker's events. */
    public FeedListener events() {
        return loops;
    }

    public SubscriptionStatuses statuses() {
        return statuses;
    }

    /** Whether there are subscriptions that need the agent to stay. */
    public boolean needsAgent() {
        return isFollowing && !list.all().isEmpty();
    }

    @Override
    public synchronized void subscribe(Subscription given) throws AgentException, IOException, InterruptedException {
        if (!Ability.SUBSCRIPTIONS.isAvailable()) throw unsupported("subscribe");
        requireOpen();
        dismissKilled(given);
        Subscription subscription = list.withFormerUmask(given);
        SubscriptionList before = list;
        SubscriptionList after = before.with(subscription);
        if (subscription.pinsVersion()) {
            pin(subscription, after);
            return;
        }
        lookup.pinOwner(subscription.pattern().owner());
        if (subscription.bucket().isEmpty()) setUpFolder(subscription);
        change(after, subscription);
        try {
            sync.sync();
            statuses.findHint(subscription.pattern());
        } catch (TrackerException e) {
            if (e.isPassing() && !e.isQuotaExceeded()) return;
            change(before, null);
            throw TrackerProblems.of(e);
        } finally {
            loops.start();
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
        loops.start();
    }

    @Override
    public synchronized void beginSupervised(Subscription subscription)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        dismissKilled(subscription);
        SubscriptionList after = list.withSupervised(subscription);
        if (!isFollowing) change(list, null);
        setUpFolder(subscription);
        try {
            if (!list.supervised().contains(subscription)) admit(subscription, after);
        } finally {
            loops.start();
        }
        if (SubscribedFolder.linkedVersion(subscription.folderPath()).isPresent()) return;
        try {
            sync.sync();
            statuses.findHint(subscription.pattern());
        } catch (TrackerException e) {
            // The status has the reason, and the loop tries again.
        }
    }

    @GuardedBy("this")
    private void admit(Subscription subscription, SubscriptionList after)
            throws AgentException, IOException, InterruptedException {
        followers.suspend(subscription::conflictsWith);
        for (Subscription former : list.supervised()) {
            if (former.conflictsWith(subscription)) supervisors.dismiss(former);
        }
        try {
            follow(after, supervisors.admit(subscription) ? subscription.forAttachedServer() : null);
        } catch (AgentException | IOException e) {
            supervisors.dismiss(subscription);
            follow(after.withoutSupervised(subscription::equals), null);
            throw e;
        }
    }

    @Override
    public void endSupervised(Subscription subscription) throws InterruptedException {
        dismiss(subscription::equals);
    }

    private void dismissKilled(Subscription successor) throws InterruptedException {
        dismiss(one -> one.conflictsWith(successor) && supervisors.isGone(one));
    }

    /** Ends some supervised subscriptions, and resumes those that they have hidden. */
    private synchronized void dismiss(Predicate<Subscription> hasEnded) throws InterruptedException {
        List<Subscription> ended = list.supervised().stream().filter(hasEnded).toList();
        if (isClosed || ended.isEmpty()) return;
        for (Subscription subscription : ended) supervisors.dismiss(subscription);
        follow(list.withoutSupervised(ended::contains), null);
        loops.start();
    }

    private void setUpFolder(Subscription subscription) throws AgentException, IOException {
        SubscribedFolder.prepare(subscription);
        known.findInherited(subscription);
        known.setUp(subscription);
    }

    @Override
    public synchronized int versionsToKeep(Subscription wanted)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        for (Subscription former : list.all()) {
            if (former.folder().equals(wanted.folder()) && former.conflictsWith(wanted))
                return former.storage().keep();
        }
        Optional<BucketPath> bucket = wanted.bucket();
        return Math.max(
                Subscription.DEFAULT_KEEP, bucket.isEmpty() ? 0 : buckets.mostVersions(bucket.get(), wanted.pattern()));
    }

    @Override
    public synchronized BucketAccess checkBucket(BucketPath prefix)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        try {
            return buckets.check(prefix).withUnserved(isFollowing ? statuses.unservedIn(prefix, list) : List.of());
        } catch (AgentException e) {
            buckets.retain(list.buckets()); // the next try reads the AWS files again
            throw e.reworded(
                    String.valueOf(e.getMessage()),
                    e.advice()
                            .and("; the agent reads its variables when it starts, so after changing one: ")
                            .command("stop"));
        }
    }

    @Override
    public synchronized Subscription unsubscribe(String referenceOrFolder)
            throws AgentException, IOException, InterruptedException {
        requireOpen();
        if (isFollowing) dismiss(supervisors::isGone);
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
        if (!next.equals(list) || !SubscriptionList.wasSaved(home)) next.save(home); // a retry needs no room
        follow(next, retried);
    }

    @GuardedBy("this")
    private void follow(SubscriptionList next, @Nullable Subscription retried) throws InterruptedException {
        if (!isFollowing) supervisors.dismissAllBut(next.supervised());
        if (!next.supervised().isEmpty()) leases.start();
        list = next;
        isFollowing = true;
        known.retain(next.all());
        followers.follow(next.all(), retried);
        buckets.retain(list.buckets());
        sync.setSubscriptions(next.all());
        stateChanges.signal();
    }

    @GuardedBy("this")
    private void requireOpen() throws AgentException {
        if (isClosed) throw ErrorCode.AGENT_ENDING.exception("the agent is shutting down", "try again");
    }

    @Override
    public List<SubscriptionStatus> list() {
        return isFollowing ? statuses.of(list) : list.statusesOnDisk();
    }

    @Override
    public List<AbandonedFolder> abandonedFolders() {
        return AbandonedFolders.find(folders, list.all());
    }

    @Override
    public long awaitChange(long seen, long timeoutMillis) throws InterruptedException {
        return stateChanges.await(seen, Duration.ofMillis(timeoutMillis));
    }

    @Override
    public void close() {
        synchronized (this) { // not for longer, since a round of the leases takes this lock
            isClosed = true;
        }
        boolean wasInterrupted = Thread.interrupted();
        try {
            followers.close();
            leases.stop();
            sweeps.stop();
            loops.stop();
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** The refusal of a command that needs {@link Ability#SUBSCRIPTIONS}. */
    public static AgentException unsupported(String command) {
        return ErrorCode.UNSUPPORTED_SYSTEM.exception(
                command + " is not available on Windows",
                Advice.of("to keep a folder up to date, use: ").command("sync FOLDER OWNER/NAME"));
    }
}
