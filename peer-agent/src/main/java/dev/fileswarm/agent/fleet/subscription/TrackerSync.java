package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.base.model.TagPattern;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.sharing.artifact.Artifacts;
import dev.fileswarm.agent.tracker.Assignment;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SubscriptionClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private final SubscriptionClient tracker;
    private final Artifacts artifacts;
    private final Followers followers;
    private final Reporter reporter;
    private final Consumer<Advice> notices;
    private final TrackerLoop loop = new TrackerLoop("read assignments", POLL_INTERVAL, new Semaphore(0), this::sync);
    private final AtomicBoolean mustRegister = new AtomicBoolean(true);
    private volatile List<TagPattern> patterns = List.of();
    private volatile @Nullable Advice problem = Advice.of("the tracker has not answered yet");

    /** Keeps the answers of the tracker in order. */
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Set<PeerName> pinned = new HashSet<>();

    /** The moves that the last round has verified, so that an unchanged one is not verified again. */
    @GuardedBy("lock")
    private Map<SignedTag, ArtifactVersion> verified = Map.of();

    TrackerSync(
            SubscriptionClient tracker,
            Artifacts artifacts,
            Followers followers,
            Reporter reporter,
            Consumer<Advice> notices) {
        this.tracker = tracker;
        this.artifacts = artifacts;
        this.followers = followers;
        this.reporter = reporter;
        this.notices = notices;
    }

    TrackerLoop loop() {
        return loop;
    }

    /** Why the last round failed; null if it succeeded. */
    @Nullable
    Advice problem() {
        return problem;
    }

    /** Sets what the next round registers. */
    void setPatterns(List<TagPattern> wanted) {
        patterns = List.copyOf(wanted);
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
            if (!patterns.isEmpty()) assign(tracker.assignments(2 * Followers.MAX_FOLLOWERS));
            pinOwners();
            problem = null;
        } catch (TrackerException e) {
            problem = Reasons.of(SubscriptionErrors.of(e));
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private void register() throws TrackerException {
        if (!mustRegister.getAndSet(false)) return;
        try {
            tracker.replace(patterns);
        } catch (TrackerException e) {
            mustRegister.set(true);
            throw e;
        }
        reporter.resend();
    }

    /** An entry of the settings has no command that pins its owner, and its first version may come much later. */
    @GuardedBy("lock")
    private void pinOwners() throws IOException {
        for (TagPattern pattern : patterns) {
            try {
                if (!pinned.contains(pattern.owner())) artifacts.pinOwner(pattern.owner());
                pinned.add(pattern.owner());
            } catch (AgentException e) {
                log.info("the key of {} is not pinned: {}", pattern.owner(), e.getMessage());
            }
        }
    }

    @GuardedBy("lock")
    private void assign(List<Assignment> assignments) throws IOException {
        Set<Follower> unassigned = new HashSet<>(followers.all());
        Map<SignedTag, ArtifactVersion> stillVerified = new HashMap<>();
        for (Assignment assignment : assignments) {
            Follower follower = followers.of(assignment.reference()).orElse(null);
            if (follower == null) continue; // this machine has not subscribed to it
            unassigned.remove(follower);
            try {
                ArtifactVersion version = verified.get(assignment.move());
                if (version == null)
                    version = artifacts
                            .accept(follower.reference(), assignment.move())
                            .withoutCopyCount();
                stillVerified.put(assignment.move(), version);
                follower.assign(goal(assignment, version, follower));
            } catch (AgentException e) {
                if (e.kind() == AgentException.Kind.INTEGRITY) refuse(follower, assignment, Reasons.of(e));
                else log.info("{} is not verified yet: {}", follower.reference(), e.getMessage());
            }
        }
        verified = stillVerified;
        unassigned.forEach(follower -> follower.status().assign(null));
    }

    private void refuse(Follower follower, Assignment assignment, Advice reason) {
        if (follower.status().refuse(assignment, reason))
            notices.accept(Advice.of("refused an update of " + follower.reference() + ": ")
                    .and(reason));
    }

    private Goal goal(Assignment assignment, ArtifactVersion version, Follower follower) throws IOException {
        boolean needsFallback =
                assignment.halted() || assignment.paused() || (!assignment.released() && follower.lacksVersion());
        Optional<Reference.Version> previous = assignment.move().previous().filter(_ -> needsFallback);
        return Goal.of(
                assignment,
                version,
                previous.isEmpty() ? null : resolve(follower.reference().withSelector(previous.get())));
    }

    /** Returns null for a version that has been removed, or fails verification. The machine then stays as it is. */
    private @Nullable ArtifactVersion resolve(Reference version) throws IOException {
        try {
            return artifacts.resolve(version).version().withoutCopyCount();
        } catch (AgentException e) {
            log.info("{} is not used as a fallback: {}", version, e.getMessage());
            return null;
        }
    }
}
