package dev.fileswarm.agent.sharing.tree.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.people.AgentLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the steps that the {@link WatchMachine} asks for, on a platform thread, which a network folder may block. Thread-safe. */
final class WatchLoop {

    private static final Logger log = LoggerFactory.getLogger(WatchLoop.class);

    private final WatchedFolder folder;
    private final AgentLog inbox;
    private final WatchNotices notices;
    private final ChangeEvents events = new ChangeEvents(this::touched, () -> request(WatchMachine.Step.WALK));
    private final long startNanos = System.nanoTime();
    private final Thread thread;

    @GuardedBy("this")
    private final WatchMachine machine;

    @GuardedBy("this")
    private boolean isStopped;

    /** Whether events have come without a gap since the last walk. */
    private volatile boolean isWalked;

    WatchLoop(WatchedFolder folder, WatchTiming timing, boolean isRestored, AgentLog inbox) {
        this.folder = folder;
        this.inbox = inbox;
        this.notices = new WatchNotices(timing);
        this.machine = new WatchMachine(timing, isRestored);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("watch " + folder.record().settings().path())
                .unstarted(() -> {
                    try (events) {
                        Supervisor.run(this::run);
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
        return folder.status(machine.isPending() || !isWalked, events.failure());
    }

    synchronized void request(WatchMachine.Step step) {
        machine.request(step, now());
        notifyAll();
    }

    /** An unfinished file is probed instead, so that a log does not keep the folder from resting. */
    private void touched(Path path) {
        if (!folder.isUnfinished(path) || Files.notExists(path)) changed();
    }

    private synchronized void changed() {
        machine.changed(now());
        notifyAll();
    }

    private void run() throws InterruptedException {
        while (true) {
            follow();
            switch (awaitStep()) {
                case PUSH -> push();
                case PROBE -> repeat(this::probe, (machine, costNanos) -> machine.probed(costNanos, now()));
                case WALK ->
                    repeat(this::walk, (machine, costNanos) -> machine.walked(events.areComplete(), costNanos, now()));
                case TIDY -> repeat(this::tidy, (machine, _) -> machine.tidied(now()));
            }
            WatchStatus status = status();
            if (notices.isDue(folder.cause(), status.state() == WatchStatus.State.HELD, now()))
                status.warning().ifPresent(inbox::alert);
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
    private void repeat(Supervisor.Loop step, ObjLongConsumer<WatchMachine> reschedule) throws InterruptedException {
        long begunNanos = now();
        try {
            step.run();
        } finally {
            synchronized (this) {
                reschedule.accept(machine, now() - begunNanos);
            }
        }
    }

    private void push() throws InterruptedException {
        boolean isOverdue;
        synchronized (this) {
            isOverdue = machine.isOverdue(now());
        }
        List<String> mounts = record().last().mounts();
        boolean wasHeld = status().state() == WatchStatus.State.HELD;
        WatchMachine.Outcome outcome = folder.push(isOverdue);
        // A disk that was mounted meanwhile has no watches.
        if (outcome == WatchMachine.Outcome.PUSHED
                && (wasHeld || !mounts.equals(record().last().mounts()))) events.renew();
        synchronized (this) {
            machine.pushEnded(outcome, now());
        }
    }

    private void probe() {
        folder.probe(this::changed);
    }

    private void walk() throws InterruptedException {
        if (folder.walk()) {
            if (status().state() == WatchStatus.State.CURRENT && events.areComplete()) events.renew(); // one was missed
            changed();
        }
        isWalked = true;
    }

    private void tidy() {
        if (folder.tidy()) request(WatchMachine.Step.PUSH);
    }

    private void follow() {
        try {
            if (!events.follow(record().settings())) return;
            isWalked = false;
            request(WatchMachine.Step.WALK);
        } catch (AgentException | IOException e) {
            log.warn("cannot watch {}: {}", record().settings().path(), e.toString());
        }
    }

    private long now() {
        return System.nanoTime() - startNanos;
    }
}
