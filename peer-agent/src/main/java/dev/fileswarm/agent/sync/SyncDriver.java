package dev.fileswarm.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.state.SyncMachine;
import dev.fileswarm.agent.sync.state.Task;
import dev.fileswarm.agent.sync.store.SavedSync;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.tracker.SyncClient;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link SyncMachine} of one tag, from the start of its sync to the end. Any thread may give the machine an event, and holds a
 * monitor for that during which nothing waits. The actions run on the driver's own thread, which a disk or the tracker may block. So a sync
 * delays only itself, and its status can always be read. Thread-safe.
 */
final class SyncDriver implements SyncSession.Host {
    /** Work of a command, which runs on the driver's thread. */
    interface Request<T> {
        T run(SyncSession session) throws AgentException, IOException, InterruptedException;
    }

    private final SyncParts parts;
    private final SavedSync saved;
    private final SyncedCopy copy;
    private final Queue<FutureTask<?>> requests = new ConcurrentLinkedQueue<>();
    private final RecentChanges changes;
    private final SyncActions actions;
    private final SyncTiming timing;
    private final Thread thread;

    @GuardedBy("this")
    private final SyncMachine machine;

    /** When the driver's thread wakes by itself; null unless it sleeps. */
    @GuardedBy("this")
    private @Nullable Long wakesAt;

    SyncDriver(SyncParts parts, SavedSync saved, SyncedCopy copy, SyncTiming timing) {
        this.parts = parts;
        this.saved = saved;
        this.copy = copy;
        this.timing = timing;
        this.changes = new RecentChanges(timing);
        this.machine = new SyncMachine(timing, changes, record().isPaused(), System.nanoTime());
        this.actions = new SyncActions(parts, this, timing, changes, this::answerRequests);
        this.thread =
                Thread.ofPlatform().daemon().name("sync " + record().path()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    // The driver's thread

    private void run() {
        try (actions;
                TagNews _ = new TagNews(parts.tagEvents(), this, timing)) {
            for (Task task = awaitTask(); task != null; task = awaitTask()) finish(actions.perform(task));
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException("only an action is ever interrupted", unexpected);
        } finally {
            requests.forEach(request -> request.cancel(/* mayInterruptIfRunning= */ false));
        }
    }

    /** Returns null once the sync is over. */
    private synchronized @Nullable Task awaitTask() throws InterruptedException {
        while (!machine.isOver()) {
            Optional<Task> task = machine.begin(System.nanoTime());
            if (task.isPresent()) return task.get();
            notifyAll();
            long now = System.nanoTime();
            long sleepNanos = machine.nanosToNext(now);
            wakesAt = now + sleepNanos;
            TimeUnit.NANOSECONDS.timedWait(this, sleepNanos);
            wakesAt = null;
        }
        return null;
    }

    private synchronized void finish(Event.Result result) {
        Thread.interrupted(); // it was meant for the action
        machine.on(result, System.nanoTime());
        if (result instanceof Event.Reported) notifyAll();
    }

    private void answerRequests() {
        for (Runnable request = requests.poll(); request != null; request = requests.poll()) request.run();
    }

    // Events

    @Override
    public synchronized void tell(Event event) {
        long now = System.nanoTime();
        machine.on(event, now);
        if (machine.isObsolete()) thread.interrupt();
        // Each of many files brings news, and most of that makes nothing due earlier.
        if (!(event instanceof Event.News) || (wakesAt != null && machine.nanosToNext(now) < wakesAt - now))
            notifyAll();
    }

    @Override
    public synchronized boolean hasCommand() {
        return machine.hasCommand();
    }

    @Override
    public synchronized boolean isInterrupting() {
        return machine.isObsolete();
    }

    @Override
    public SavedSync saved() {
        return saved;
    }

    @Override
    public SyncedCopy copy() {
        return copy;
    }

    SyncRecord record() {
        return saved.get();
    }

    /** Makes the sync read its tag. A table that is yet to be opened does that anyway. */
    void lookAtTag() {
        session().ifPresent(open -> open.post(open::askForTag));
        tell(Event.News.TAG_MOVED);
    }

    // Commands

    /** Stores other settings, and starts afresh with them. If they cannot be stored, or the sync has ended, nothing changes. */
    void restart(UnaryOperator<SyncRecord> change) throws AgentException, IOException {
        if (!saved.change(change, next -> tell(next.isPaused() ? Event.Command.PAUSE : Event.Command.RUN)))
            throw hasEnded();
    }

    /** Ends the sync for good, and waits for that. Returns false if another command has come first. */
    boolean withdraw() throws IOException {
        if (!saved.delete(() -> tell(Event.Command.END))) return false;
        awaitEnd();
        actions.retractWarning();
        return true;
    }

    /** Begins to end the sync until the agent's next start. */
    void stop() {
        saved.seal(() -> tell(Event.Command.END));
    }

    void awaitEnd() {
        Threads.awaitEnd(thread);
    }

    /** Like {@link #ask}, for work without a result. */
    void order(Consumer<SyncSession> request) throws AgentException, InterruptedException {
        ask(session -> {
            request.accept(session);
            return session;
        });
    }

    /** Runs a command's work between two actions. Fails as the sync does, if that cannot open its table. */
    <T> T ask(Request<T> request) throws AgentException, InterruptedException {
        FutureTask<T> answer = new FutureTask<>(() -> request.run(actions.requireSession()));
        synchronized (this) {
            if (machine.state() == SyncMachine.State.ENDED) throw hasEnded();
            requests.add(answer);
            tell(Event.Command.REQUEST);
        }
        try {
            return answer.get();
        } catch (CancellationException e) {
            throw hasEnded();
        } catch (ExecutionException e) {
            throw SyncReport.explain(record(), e.getCause());
        }
    }

    /** Waits until a report meets a condition, and fails if the sync ends first. The condition may be slow. */
    SyncReport await(Predicate<SyncReport> condition) throws AgentException, InterruptedException {
        while (true) {
            SyncReport last = report();
            if (condition.test(last)) return last;
            synchronized (this) {
                if (machine.state() == SyncMachine.State.ENDED) throw hasEnded();
                if (report().equals(last))
                    TimeUnit.NANOSECONDS.timedWait(this, timing.quiet().toNanos());
            }
        }
    }

    /** Waits until no local change is about to be published. */
    SyncReport awaitPublished() throws AgentException, InterruptedException {
        return await(last -> !last.isPublishing());
    }

    private AgentException hasEnded() {
        return ErrorCode.NOT_CURRENT.exception(
                "the sync of " + record().path() + " has ended", Advice.toRepeat("repeat the command"));
    }

    // Questions, which wait for nothing

    /** A folder is never "up to date" while the sync has something unseen. */
    synchronized SyncReport report() {
        SyncReport last = actions.report();
        if (machine.state() == SyncMachine.State.OPENING)
            return SyncReport.atStart(record(), last.status().version());
        return machine.isPending(System.nanoTime()) ? last.pending() : last;
    }

    /** The open table, of which other threads may call only the methods that say so. */
    Optional<SyncSession> session() {
        return actions.session();
    }

    Optional<ArtifactVersion> version() {
        return session().flatMap(SyncSession::version);
    }

    /** What this machine tells the other members. */
    SyncClient.Report ownReport() {
        return actions.ownReport();
    }
}
