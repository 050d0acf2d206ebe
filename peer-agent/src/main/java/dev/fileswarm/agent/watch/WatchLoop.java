package dev.fileswarm.agent.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.people.ProblemNotices;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.serve.ChangeEvents;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the steps that the {@link WatchMachine} asks for, on a platform thread, which a network folder may block. Thread-safe. */
final class WatchLoop {

    private static final Logger log = LoggerFactory.getLogger(WatchLoop.class);

    private final WatchedFolder folder;
    private final WatchTiming timing;
    private final WorkBudget.Job probes;
    private final WorkBudget.Job walks;
    private final ProblemNotices notices;
    private final ChangeEvents events = new ChangeEvents(this::touched, () -> request(WatchMachine.Step.WALK));
    private final long startNanos = System.nanoTime();
    private final Thread thread;
    private final RolloutWatches tagEvents;

    @GuardedBy("this")
    private final WatchMachine machine;

    @GuardedBy("this")
    private boolean isStopped;

    /** Whether events have come without a gap since the last walk. */
    private volatile boolean isWalked;

    /** A step that has ended in an unforeseen error. It is repeated, and until then nothing proves the folder current. */
    private volatile WatchMachine.@Nullable Step crashedStep;

    WatchLoop(WatchedFolder folder, WatchTiming timing, boolean isRestored, WatchParts parts) {
        this.timing = timing;
        this.probes = parts.work().newJob();
        this.walks = parts.work().newJob();
        this.folder = folder;

        this.tagEvents = parts.tagEvents();
        this.notices = new ProblemNotices(
                parts.notices(),
                "watch " + folder.record().settings().target(),
                timing.settleNanos(),
                timing.routineNanos());
        this.machine = new WatchMachine(timing, isRestored);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("watch " + folder.record().settings().path())
                .unstarted(() -> {
                    Thread listener = Thread.ofVirtual().name("tag events").start(this::listenToTag);
                    try (events) {
                        Supervisor.run(this::run);
                    } finally {
                        listener.interrupt();
                        probes.release();
                        walks.release();
                    }
                });
    }

    void start() {
        thread.start();
    }

    /** Interrupts a running push, and waits for its end. */
    void stop() {
        synchronized (this) {
            isStopped = true;
        }
        thread.interrupt();
        Threads.awaitEnd(thread);
    }

    WatchRecord record() {
        return folder.record();
    }

    synchronized WatchStatus status() {
        return folder.status(machine.isPending() || !isWalked || crashedStep != null, events.failure());
    }

    synchronized void request(WatchMachine.Step step) {
        machine.request(step, now());
        notifyAll();
    }

    void lookAtTag() {
        request(WatchMachine.Step.TIDY);
    }

    void retractWarning() {
        notices.retract();
    }

    /** Looks at the tag when it may have moved. */
    private void listenToTag() {
        ArtifactId artifact = record().settings().artifact();
        try (RolloutWatches.Handle moves = tagEvents.watch(artifact.owner(), artifact.name())) {
            while (true) {
                if (moves.await(Duration.ofNanos(timing.routineNanos())) && isNews(moves.announced())) lookAtTag();
            }
        } catch (InterruptedException e) {
            // The loop has ended.
        }
    }

    /** The progress of each subscriber causes an event too. */
    private boolean isNews(Optional<Rollout> announced) {
        WatchRecord watch = record();
        return announced
                .filter(rollout -> rollout.tag().equals(watch.settings().tag())
                        && rollout.version() == watch.last().version())
                .isEmpty();
    }

    /** An unfinished file is probed instead, so that a log does not keep the folder from resting. */
    private void touched(Path path) {
        if (folder.isProbed(path) && !Files.notExists(path)) return;
        folder.cache().touch(path);
        synchronized (this) {
            machine.saved(path, now());
            notifyAll();
        }
    }

    private synchronized void changed() {
        machine.changed(now());
        notifyAll();
    }

    private void run() throws InterruptedException {
        while (true) {
            follow();
            WatchMachine.Step step = awaitStep();
            try {
                perform(step);
                if (step == crashedStep) crashedStep = null;
            } catch (RuntimeException | Error e) {
                crashedStep = step;
                request(step);
                throw e;
            }
            notices.update(status(), folder.cause(), now());
        }
    }

    private void perform(WatchMachine.Step step) throws InterruptedException {
        switch (step) {
            case PUSH -> push();
            case PROBE -> repeat(step, this::probe, () -> probes.end(WorkBudget.Kind.WAITING, timing.settleNanos()));
            case WALK -> repeat(step, this::walk, this::pauseAfterWalk);
            case TIDY -> repeat(step, this::tidy, timing::routineNanos);
        }
    }

    private synchronized WatchMachine.Step awaitStep() throws InterruptedException {
        while (!isStopped) {
            Optional<WatchMachine.Step> step = machine.begin(now());
            if (step.isPresent()) return step.get();
            TimeUnit.NANOSECONDS.timedWait(this, machine.nanosToNext(now()));
        }
        throw new InterruptedException("the watch has ended");
    }

    /** Runs a periodic step, and schedules it again even if it fails. */
    private void repeat(WatchMachine.Step step, Supervisor.Loop work, LongSupplier pauseNanos)
            throws InterruptedException {
        try {
            work.run();
        } finally {
            synchronized (this) {
                machine.request(step, now() + pauseNanos.getAsLong());
            }
        }
    }

    private long pauseAfterWalk() {
        return hasAllEvents()
                ? walks.end(WorkBudget.Kind.WALKS, timing.routineNanos())
                : walks.end(WorkBudget.Kind.POLLING, timing.settleNanos());
    }

    private void push() throws InterruptedException {
        Readiness.Urgency urgency;
        synchronized (this) {
            urgency = machine.urgency(now());
        }
        List<String> mounts = record().last().mounts();
        boolean wasHeld = status().state() == WatchStatus.State.HELD;
        WatchMachine.Outcome outcome = folder.push(urgency, hasAllEvents() && events.areReliable());

        // A disk that was mounted meanwhile has no watches.
        if (outcome == WatchMachine.Outcome.PUSHED
                && (wasHeld || !mounts.equals(record().last().mounts()))) events.renew();
        synchronized (this) {
            machine.pushEnded(outcome, now());
        }
    }

    private void probe() throws InterruptedException {
        probes.begin();
        folder.probe(this::changed);
    }

    private void walk() throws InterruptedException {
        walks.begin();
        if (folder.walk(hasAllEvents() && events.areReliable())) {
            if (status().state() == WatchStatus.State.CURRENT && hasAllEvents()) events.renew(); // one was missed
            changed();
        }
        isWalked = true;
    }

    private void tidy() throws InterruptedException {
        if (folder.tidy()) request(WatchMachine.Step.PUSH);
    }

    private void follow() {
        try {
            Path root = record().settings().folder();
            ScanOptions options = record().settings().scanOptions();
            if (!events.follow(root, path -> options.leavesOut(root, path))) return;
            isWalked = false;
            folder.cache().clear();
            request(WatchMachine.Step.WALK);
        } catch (AgentException | IOException e) {
            log.warn("cannot watch {}: {}", record().settings().path(), e.toString());
        }
    }

    private long now() {
        return System.nanoTime() - startNanos;
    }

    /** Changes behind links cause none. */
    private boolean hasAllEvents() {
        return events.areComplete() && record().settings().options().links() != SymbolicLinkPolicy.FOLLOW;
    }
}
