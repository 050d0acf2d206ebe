package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.fleet.subscription.archive.Archiver;
import dev.fileswarm.agent.fleet.subscription.folder.Reasons;
import dev.fileswarm.agent.fleet.subscription.follow.Follower;
import dev.fileswarm.agent.fleet.subscription.state.Goal;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.SubscriptionClient;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.TrackerLoop;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import dev.fileswarm.protocol.rollout.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the subscriptions at the tracker, and turns its assignments into goals once they are verified. Thread-safe. */
final class TrackerSync {
    private static final Logger log = LoggerFactory.getLogger(TrackerSync.class);

    /** Events announce every change, so this only repairs a lost one. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    /** An archive follows many tags of each artifact. */
    private static final int MAX_ASSIGNMENTS = 20 * Followers.MAX_FOLLOWERS;

    /** For more, one read of all assignments is cheaper. */
    private static final int MAX_QUEUED_EVENTS = 16;

    private final SubscriptionClient tracker;
    private final VersionLookup lookup;
    private final Followers followers;
    private final Reporter reporter;
    private final Consumer<Advice> notices;
    private final TrackerLoop loop = new TrackerLoop("read assignments", POLL_INTERVAL, new Semaphore(0), this::sync);
    private final TrackerLoop eventLoop =
            new TrackerLoop("apply assignments", POLL_INTERVAL, new Semaphore(0), this::applyEvents);
    private final BlockingQueue<Assignment> events = new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
    private final AtomicBoolean mustRegister = new AtomicBoolean(true);
    private final CountDownLatch firstRound = new CountDownLatch(1);
    private volatile List<Subscription> subscriptions = List.of();
    private volatile @Nullable Advice problem = Advice.of("the tracker has not answered yet");

    /** Keeps the answers of the tracker in order. */
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Set<PeerName> pinned = new HashSet<>();

    /** The moves that the last round has verified, so that an unchanged one is not verified again. */
    @GuardedBy("lock")
    private Map<SignedTag, ArtifactVersion> verified = new HashMap<>();

    /** What the last read has returned, with the events since. */
    @GuardedBy("lock")
    private final Map<Reference, Assignment> latest = new LinkedHashMap<>();

    TrackerSync(
            SubscriptionClient tracker,
            VersionLookup lookup,
            Followers followers,
            Reporter reporter,
            Consumer<Advice> notices) {
        this.tracker = tracker;
        this.lookup = lookup;
        this.followers = followers;
        this.reporter = reporter;
        this.notices = notices;
    }

    TrackerLoop loop() {
        return loop;
    }

    TrackerLoop eventLoop() {
        return eventLoop;
    }

    /** Why the last round failed; null if it succeeded. */
    @Nullable
    Advice problem() {
        return problem;
    }

    /** Sets what the next round registers. */
    void setSubscriptions(List<Subscription> wanted) {
        subscriptions = wanted.stream().filter(one -> !one.pinsVersion()).toList();
        mustRegister.set(true);
    }

    /** The tracker may be another one, or may have lost data. */
    void reconnected() {
        mustRegister.set(true);
        loop.wake();
    }

    /** Runs one round on the calling thread. */
    void sync() throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            register();
            if (!subscriptions.isEmpty()) readAssignments();
            pinOwners();
            problem = null;
        } catch (TrackerException e) {
            problem = Reasons.of(TrackerProblems.of(e));
            throw e;
        } finally {
            lock.unlock();
            firstRound.countDown();
        }
    }

    @GuardedBy("lock")
    private void readAssignments() throws IOException {
        List<Assignment> all = tracker.assignments(MAX_ASSIGNMENTS);
        latest.clear();
        all.forEach(assignment -> latest.put(assignment.reference(), assignment));
        assign(all);
    }

    /** Takes an assignment from the tracker's events. Never blocks. */
    void onEvent(Assignment assignment) {
        (events.offer(assignment) ? eventLoop : loop).wake();
    }

    private void applyEvents() throws IOException, InterruptedException {
        if (events.isEmpty()) return;
        boolean needsRead = true;
        lock.lockInterruptibly();
        try {
            List<Assignment> batch = new ArrayList<>();
            events.drainTo(batch);
            for (Assignment assignment : batch) {
                if (!isNewRelease(assignment)) return;
                verified.put(
                        assignment.move(),
                        lookup.accept(assignment.reference(), assignment.move()).withoutCopyCount());
                latest.put(assignment.reference(), assignment);
            }
            assign(List.copyOf(latest.values()));
            needsRead = problem != null;
        } catch (AgentException e) {
            log.debug("an event's assignment is left to the next read: {}", e.getMessage());
        } finally {
            lock.unlock();
            if (needsRead) loop.wake();
        }
    }

    /** Events may be late. Counters order the moves of a tag, but nothing orders the phases of one move, so those need a read. */
    @GuardedBy("lock")
    private boolean isNewRelease(Assignment assignment) {
        Assignment known = latest.get(assignment.reference());
        return known != null
                && !mustRegister.get()
                && assignment.phase() == Phase.RELEASED
                && assignment.move().counter() > known.move().counter();
    }

    /** Waits until a round has succeeded or failed. */
    void awaitFirstRound() throws InterruptedException {
        firstRound.await();
    }

    private void register() throws TrackerException {
        if (!mustRegister.getAndSet(false)) return;
        try {
            tracker.replace(
                    entries(subscriptions, /* isArchive= */ false), entries(subscriptions, /* isArchive= */ true));
        } catch (TrackerException e) {
            mustRegister.set(true);
            throw e;
        }
        reporter.resend();
    }

    private static List<SubscriptionClient.Entry> entries(List<Subscription> all, boolean isArchive) {
        return all.stream()
                .filter(one -> one.archive() == isArchive)
                .map(one -> new SubscriptionClient.Entry(
                        one.pattern().owner(),
                        one.pattern().name(),
                        one.followedTag().map(Reference.Tag::name).orElse(null),
                        one.attachable()))
                .toList();
    }

    /** An entry of the settings has no command that pins its owner, and its first version may come much later. */
    @GuardedBy("lock")
    private void pinOwners() throws IOException {
        for (Subscription subscription : subscriptions) {
            TagPattern pattern = subscription.pattern();
            try {
                if (!pinned.contains(pattern.owner())) lookup.pinOwner(pattern.owner());
                pinned.add(pattern.owner());
            } catch (AgentException e) {
                log.info("the key of {} is not pinned: {}", pattern.owner(), e.getMessage());
            }
        }
    }

    @GuardedBy("lock")
    private void assign(List<Assignment> assignments) throws IOException {
        Map<SignedTag, ArtifactVersion> stillVerified = new HashMap<>();
        assignFollowers(assignments, stillVerified);
        Map<Archiver, List<Assignment>> archived = new HashMap<>();
        for (Assignment assignment : assignments)
            followers
                    .archiverOf(assignment.reference())
                    .ifPresent(archiver -> archived.computeIfAbsent(archiver, _ -> new ArrayList<>())
                            .add(assignment));
        for (Archiver archiver : followers.all(Archiver.class))
            assignArchiver(archiver, archived.getOrDefault(archiver, List.of()), stillVerified);
        verified = stillVerified;
    }

    @GuardedBy("lock")
    private void assignArchiver(
            Archiver archiver, List<Assignment> assignments, Map<SignedTag, ArtifactVersion> stillVerified)
            throws IOException {
        Map<Reference, Goal> tags = new HashMap<>();
        Map<Reference, SignedTag> moves = new HashMap<>();
        Map<Assignment, Advice> refused = new HashMap<>();
        for (Assignment assignment : assignments) {
            try {
                tags.put(assignment.reference(), Goal.of(assignment, verify(assignment, stillVerified)));
                moves.put(assignment.reference(), assignment.move());
            } catch (AgentException e) {
                if (e.kind() != AgentException.Kind.INTEGRITY)
                    return; // with a tag missing, its version would look surplus
                refused.put(assignment, Reasons.of(e));
            }
        }
        archiver.assign(tags, moves, refused);
    }

    @GuardedBy("lock")
    private ArtifactVersion verify(Assignment assignment, Map<SignedTag, ArtifactVersion> stillVerified)
            throws AgentException, IOException {
        ArtifactVersion known = verified.get(assignment.move());
        if (known == null)
            known = lookup.accept(assignment.reference(), assignment.move()).withoutCopyCount();
        stillVerified.put(assignment.move(), known);
        return known;
    }

    @GuardedBy("lock")
    private void assignFollowers(List<Assignment> assignments, Map<SignedTag, ArtifactVersion> stillVerified)
            throws IOException {
        Set<Follower> unassigned = new HashSet<>(followers.ofTags());
        for (Assignment assignment : assignments) {
            Follower follower = followers.followerOf(assignment.reference()).orElse(null);
            if (follower == null) continue; // this machine has not subscribed to it
            unassigned.remove(follower);
            try {
                follower.assign(goal(assignment, verify(assignment, stillVerified), follower));
            } catch (AgentException e) {
                if (e.kind() == AgentException.Kind.INTEGRITY) refuse(follower, assignment, Reasons.of(e));
                else log.info("{} is not verified yet: {}", follower.reference(), e.getMessage());
            }
        }

        unassigned.forEach(follower -> follower.assign(null));
    }

    private void refuse(Follower follower, Assignment assignment, Advice reason) {
        if (follower.refuse(assignment, reason))
            notices.accept(Advice.of("refused an update of " + follower.reference() + ": ")
                    .and(reason));
    }

    private Goal goal(Assignment assignment, ArtifactVersion version, Follower follower) throws IOException {
        Goal goal = Goal.of(assignment, version);
        Optional<Long> needed = goal.neededFallback(follower.settledVersion().isEmpty());
        ArtifactVersion fallback = needed.isEmpty()
                ? null
                : resolve(follower.reference().withSelector(new Reference.Version(needed.get())));
        return fallback == null ? goal : goal.withFallback(fallback);
    }

    /** Returns null for a version that has been removed, or fails verification. The machine then stays as it is. */
    private @Nullable ArtifactVersion resolve(Reference version) throws IOException {
        try {
            return lookup.resolve(version).version().withoutCopyCount();
        } catch (AgentException e) {
            log.info("{} is not used as a fallback: {}", version, e.getMessage());
            return null;
        }
    }
}
