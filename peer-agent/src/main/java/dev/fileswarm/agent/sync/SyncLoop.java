package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.folder.served.FolderPresence;
import dev.fileswarm.agent.people.ProblemNotices;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.serve.ChangeEvents;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.store.SyncStore;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one sync on a platform thread, which a network folder may block. It passes the events of the folder and of the tag to a
 * {@link SyncSession}, and lets that work. No failure ends it: the status names the cause, and it tries again. Thread-safe.
 */
final class SyncLoop implements SyncSession.Host {
    private static final Logger log = LoggerFactory.getLogger(SyncLoop.class);

    /** How often the tracker is tried before the pause doubles. */
    private static final int TRIES_PER_PAUSE = 16;

    /** Work of a command, which runs on the loop's thread. */
    interface Call<T> {
        T run(SyncSession session) throws AgentException, IOException, InterruptedException;
    }

    private final SyncParts parts;
    private final SyncStore store;
    private final SyncTiming timing;
    private final RecentChanges changes;
    private final ChangeEvents events = new ChangeEvents(this::touched, () -> withSchedule(SyncSchedule::auditSoon));
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final ProblemNotices notices;
    private final Teammates teammates;
    private final Thread thread;
    private final Object interruptLock = new Object();

    private volatile SyncRecord record;
    private volatile @Nullable SyncSession session;
    private volatile SyncReport report;

    /** Whether the report may be outdated. */
    private volatile boolean isBusy = true;

    private volatile boolean isStopped;
    private volatile boolean hasTagNews;
    private volatile boolean hasCommand;

    /** Set as long as there is a session. */
    private @Nullable SyncSchedule schedule;

    private SyncRecord stored;
    private @Nullable AgentException problem;
    /** The fingerprint of the owner's key, while the problem is that this has changed. */
    private @Nullable String newOwnerKey;

    private int failures;
    private long retryNanos;

    SyncLoop(SyncParts parts, SyncStore store, SyncRecord record, SyncTiming timing) {
        this.parts = parts;
        this.store = store;
        this.record = record;
        this.stored = record;
        this.timing = timing;
        this.changes = new RecentChanges(timing);
        this.notices = new ProblemNotices(
                parts.notices(), "watch " + record.target(), timing.settleNanos(), timing.minuteNanos());
        this.teammates = new Teammates(parts, record.target(), timing);
        this.report = SyncReport.atStart(record);
        this.thread = Thread.ofPlatform().daemon().name("sync " + record.path()).unstarted(this::runAndClose);
    }

    /** @param forCommand whether a command is about to begin, whose files should share a version */
    void start(boolean forCommand) {
        hasCommand = forCommand;
        thread.start();
    }

    /** Interrupts what is running, and waits for its end. */
    void stop() {
        isStopped = true;
        synchronized (interruptLock) {
            thread.interrupt();
        }
        Threads.awaitEnd(thread);
    }

    @Override
    public SyncRecord record() {
        return record;
    }

    @Override
    public void update(UnaryOperator<SyncRecord> change) {
        record = change.apply(record);
    }

    @Override
    public void saveRecord() {
        try {
            if (!record.equals(stored)) store.save(record);
            stored = record;
        } catch (IOException e) {
            log.warn("cannot store the sync of {}: {}", record.path(), e.toString());
        }
    }

    @Override
    public void post(Runnable task) {
        tasks.add(task);
    }

    @Override
    public boolean hasCommand() {
        return hasCommand;
    }

    @Override
    public Object interruptLock() {
        return interruptLock;
    }

    @Override
    public void memberAsks() {
        if (report.status().unshared().delivery() == WatchStatus.Delivery.ALONE)
            withSchedule(SyncSchedule::memberIsOnline);
    }

    private void withSession(Consumer<SyncSession> task) {
        post(() -> Optional.ofNullable(session).ifPresent(task));
    }

    private void withSchedule(Consumer<SyncSchedule> task) {
        post(() -> Optional.ofNullable(schedule).ifPresent(task));
    }

    Optional<ArtifactVersion> version() {
        return Optional.ofNullable(session).flatMap(SyncSession::version);
    }

    /** How much of the files that are on their way has yet to arrive. */
    long missingBytes() {
        SyncSession open = session;
        return open == null ? 0 : open.fetches.missingBytes();
    }

    SyncClient.Report ownReport() {
        return teammates.current();
    }

    void retryNow() {
        post(() -> retryNanos = System.nanoTime());
    }

    void checkRole() {
        withSchedule(SyncSchedule::routineSoon);
    }

    /** Asks at once who has this machine's changes, and who keeps the files that it is to give up. */
    SyncReport checkTeam() throws AgentException, IOException, InterruptedException {
        call(open -> {
            Objects.requireNonNull(schedule).checkTeamNow();
            return open;
        });
        return await(last -> !last.isPublishing());
    }

    void retractWarning() {
        notices.retract();
    }

    /** A folder is never "up to date" while the loop has something unseen. */
    SyncReport report() {
        boolean isPending = !changes.isEmpty() || hasTagNews || isBusy;
        return isPending && !record.isPaused() ? report.pending() : report;
    }

    /** Waits until a report meets a condition. */
    synchronized SyncReport await(Predicate<SyncReport> condition) throws InterruptedException {
        SyncReport last = report();
        for (; !condition.test(last) && thread.isAlive(); last = report())
            TimeUnit.NANOSECONDS.timedWait(this, timing.quiet().toNanos());
        return last;
    }

    /** Runs a command's work between two steps. Fails as the sync does, if that has no table. */
    <T> T call(Call<T> call) throws AgentException, IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(() -> {
            SyncSession open = session;
            if (open == null) throw Objects.requireNonNull(problem);
            isBusy = true;
            retryNanos = System.nanoTime();
            return call.run(open);
        });
        post(task);
        while (true) {
            try {
                return task.get(timing.settleNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (!thread.isAlive())
                    throw ErrorCode.NOT_CURRENT.exception("the sync has ended", Advice.toRepeat("repeat the command"));
            } catch (ExecutionException e) {
                throw SyncReport.explain(record, e.getCause());
            }
        }
    }

    @Override
    public void export() {
        if (version().isEmpty()) return;
        try {
            call(open -> open.chronicle.export(open.table.state().head())).get();
        } catch (AgentException | IOException | ExecutionException e) {
            log.info("the record of {} is not up to date: {}", record.path(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Looks at every path for a command, whose allowances and message apply until {@link #endCommand}. */
    void beginCommand(List<String> allowed, String message, List<Obstacle.Reason> toReread)
            throws AgentException, IOException, InterruptedException {
        hasCommand = true;
        call(open -> {
            open.review.allow(allowed);
            open.tag.setMessage(message);
            open.disk.forgetRules();
            open.replica.lookAtAll();
            open.askForTag();
            toReread.forEach(open.replica::reread);
            return open;
        });
    }

    void endCommand() {
        hasCommand = false;
        withSession(open -> {
            open.review.allow(List.of());
            open.tag.setMessage("");
            open.announceVersion();
        });
    }

    void lookAtTag() {
        hasTagNews = true;
        post(() -> {
            if (problem != null && problem.is(ErrorCode.TRACKER_UNREACHABLE)) retryNanos = System.nanoTime();
        });
    }

    /** Without events from the tracker, it looks every few seconds. */
    private void listenToTag() {
        try (RolloutWatches.Handle moves = parts.tagEvents()
                .watch(record.artifact().owner(), record.artifact().name())) {
            while (true) {
                boolean hasEvent = moves.await(Duration.ofNanos(timing.settleNanos()));
                Optional<FeedEvent.Changed> change =
                        moves.takeChange().filter(event -> event.tag().name().equals(record.tag()));
                change.ifPresent(this::expect);
                if (hasEvent && isNews(moves.announced(), change)) lookAtTag();
                else if (!moves.isStreaming()) withSession(SyncSession::askForTag);
            }
        } catch (InterruptedException e) {
            // The loop has ended.
        }
    }

    private void expect(FeedEvent.Changed change) {
        isBusy = true;
        withSession(open -> {
            isBusy = true;
            open.tag.expect(change);
            open.replica.tagMayHaveMoved();
        });
    }

    /** The progress of each subscriber causes an event too. */
    private boolean isNews(Optional<Rollout> announced, Optional<FeedEvent.Changed> change) {
        long known = version().map(ArtifactVersion::number).orElse(0L);
        return announced
                .filter(rollout -> rollout.tag().equals(record.tag()))
                .filter(rollout -> change.map(event ->
                                rollout.version() <= event.tag().version().number())
                        .orElse(rollout.version() == known))
                .isEmpty();
    }

    private void touched(Path location) {
        SyncSession open = record.isPaused() ? null : session;
        String path = location.equals(record.folder())
                ? RecentChanges.ALL
                : PathNames.current().treePath(record.folder(), location);
        if (open == null || path.startsWith(OwnFiles.SYNC_PREFIX)) return;
        boolean hasVanished = Files.notExists(location, LinkOption.NOFOLLOW_LINKS) && open.isTracked(path);
        boolean wasEmpty = changes.isEmpty();
        if (hasVanished) changes.addVanished(path, System.nanoTime());
        else changes.add(path, System.nanoTime());
        if (wasEmpty) post(() -> {});
    }

    private boolean isUnwatched(Path location) {
        SyncSession open = session;
        if (location.equals(record.folder())) return false;
        String path = PathNames.current().treePath(record.folder(), location);
        return path.startsWith(OwnFiles.SYNC_PREFIX) || (open != null && open.disk.isUnwatched(path, open::isTracked));
    }

    private void runAndClose() {
        Thread listener = Thread.ofVirtual().name("tag events").start(this::listenToTag);
        try (events) {
            Supervisor.run(this::run);
        } finally {
            listener.interrupt();
            closeSession();
            Thread.interrupted();
            saveRecord();
        }
    }

    private void run() throws InterruptedException {
        while (!isStopped) {
            try {
                if (problem == null || System.nanoTime() - retryNanos >= 0) turn();
            } catch (AgentException | IOException | RuntimeException e) {
                if (isStopped) return;
                failed(e);
            }
            publishReport();
            runTasks(tasks.poll(nanosToNext(), TimeUnit.NANOSECONDS));
        }
    }

    private void runTasks(@Nullable Runnable first) {
        try {
            for (Runnable task = first; task != null; task = tasks.poll()) task.run();
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private void turn() throws AgentException, IOException, InterruptedException {
        requireFolder();
        if (session == null) openSession();
        if (record.isPaused()) {
            problem = null;
            return;
        }
        hearNews(Objects.requireNonNull(session));
        Objects.requireNonNull(schedule).runChores();
        if (Objects.requireNonNull(schedule).isStepDue()) {
            runTasks(tasks.poll()); // the last files that were hashed
            if (schedule == null) return;
            schedule.step();
            failures = 0;
        }
        problem = null;
    }

    private void requireFolder() throws AgentException, IOException {
        Advice toEnd = Advice.of("it goes on when that is back; to end it: ")
                .command("withdraw " + ShellWord.of(record.artifact()));
        FolderPresence presence = new FolderPresence(
                record.folder(),
                record.mounts().stream().filter(record.folder()::startsWith).toList());
        presence.requireMounts(toEnd);
        presence.requirePath(Advice.of("if you have moved or deleted it: ")
                .command("sync NEW-PATH " + ShellWord.of(record.target()))
                .and("; ")
                .and(toEnd));
    }

    private void openSession() throws AgentException, IOException, InterruptedException {
        SyncSession open = new SyncSession(parts, this, store.folderOf(record), timing, changes);
        session = open;
        schedule = new SyncSchedule(parts, this, open, timing, events, changes, teammates);
        saveRecord();
    }

    private void closeSession() {
        Optional.ofNullable(schedule).ifPresent(SyncSchedule::close);
        schedule = null;
        SyncSession open = session;
        session = null;
        if (open != null) open.close();
    }

    private void hearNews(SyncSession open) throws IOException {
        if (hasTagNews || changes.nanosToNext(System.nanoTime()) <= 0) isBusy = true;
        if (hasTagNews) {
            hasTagNews = false;
            open.askForTag();
        }
        List<String> paths = changes.take(System.nanoTime());

        // An ignore file that is being saved may be missing for a moment.
        boolean hasLostEvents = changes.isEmpty() && events.follow(record.folder(), this::isUnwatched);
        open.look(hasLostEvents ? List.of(RecentChanges.ALL) : paths);
        if (!paths.isEmpty()) Objects.requireNonNull(schedule).folderHasChanged();
    }

    private long nanosToNext() {
        if (schedule == null || problem != null) return retryNanos - System.nanoTime();
        if (record.isPaused()) return teammates.nanosToNext();
        return Math.min(
                Math.min(schedule.nanosToNext(), teammates.nanosToNext()), changes.nanosToNext(System.nanoTime()));
    }

    private void failed(Exception cause) {
        problem = SyncReport.explain(record, cause);
        newOwnerKey = problem.is(ErrorCode.KEY_CHANGED)
                ? parts.fingerprintOf(record.artifact().owner())
                : null;
        // Each edit during an outage may become a conflict, so its end should be noticed soon.
        retryNanos = System.nanoTime()
                + timing.backoffNanos(failures++ / (problem.is(ErrorCode.TRACKER_UNREACHABLE) ? TRIES_PER_PAUSE : 1));
        if (cause instanceof AgentException) return;
        // The table may have half of a step.
        closeSession();
        tasks.removeIf(task -> !(task instanceof Future));
        try {
            if (cause instanceof RuntimeException bug)
                StoredTable.discardIfDamaged(store.folderOf(record).resolve(SyncSession.TABLE), bug);
        } catch (IOException e) {
            log.warn("the table of {} is not deleted: {}", record.path(), e.toString());
        }
    }

    private void publishReport() {
        try {
            report = currentReport();
        } catch (RuntimeException e) {
            failed(e);
            report = currentReport();
        }
        isBusy = false;
        notices.update(report.status(), report.cause(), System.nanoTime());
        synchronized (this) {
            notifyAll();
        }
        teammates.update(report, session);
    }

    private SyncReport currentReport() {
        SyncSession open = session;
        SyncReport.Basis basis = open == null
                ? new SyncReport.Basis(record, report.status().version(), List.of(), events.failure(), null)
                : SyncReport.Basis.of(record, open.table, events.failure());
        if (record.isPaused()) return SyncReport.ofPause(basis);
        if (open == null || schedule == null || problem != null)
            return SyncReport.ofProblem(basis, Objects.requireNonNull(problem), newOwnerKey);
        AgentException refusal = schedule.refusal();
        return refusal == null
                ? SyncReport.of(basis, open, schedule.isAlone(), schedule.mayWrite())
                : SyncReport.ofProblem(basis, SyncReport.explain(record, refusal), null);
    }
}
