package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.folder.served.FolderPresence;
import dev.fileswarm.agent.people.ProblemNotices;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.state.TableView;
import dev.fileswarm.agent.sync.state.Task;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.protocol.chain.ChainPosition;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Performs the actions of a {@link SyncMachine}, and decides nothing about their times. Only the driver's thread uses it, except where a
 * method says otherwise.
 */
final class SyncActions implements AutoCloseable {
    private final SyncParts parts;
    private final SyncSession.Host host;
    private final SyncTiming timing;
    private final RecentChanges changes;
    private final Runnable requests;
    private final Teammates teammates;
    private final ProblemNotices notices;
    private final ExecutorService asides = Executors.newVirtualThreadPerTaskExecutor();
    private volatile @Nullable SyncSession session;
    private volatile SyncReport report;
    private @Nullable AgentException lastFailure;

    /** It may show that the table is damaged. */
    private @Nullable RuntimeException tableFailure;

    /** The fingerprint of the owner's key, if the last failure is that this has changed. */
    private @Nullable String newOwnerKey;

    /** @param requests runs the queued requests of commands */
    SyncActions(SyncParts parts, SyncSession.Host host, SyncTiming timing, RecentChanges changes, Runnable requests) {
        this.parts = parts;
        this.host = host;
        this.timing = timing;
        this.changes = changes;
        this.requests = requests;
        this.teammates = new Teammates(parts, record().target());
        this.notices = new ProblemNotices(
                parts.notices(), "watch " + record().target(), timing.settleNanos(), timing.minuteNanos());
        this.report = SyncReport.atStart(
                record(), host.copy().version().map(ArtifactVersion::number).orElse(0L));
    }

    /** Never throws, since no failure ends a sync. */
    Event.Result perform(Task task) {
        CompletableFuture<Event.Result> result = new CompletableFuture<>();
        Supervisor.runOnce(() -> result.complete(attempt(task)));
        return result.isDone() ? result.join() : failed(new IllegalStateException(task.action() + " has crashed"));
    }

    private Event.Result attempt(Task task) {
        try {
            return switch (task.action()) {
                case CLOSE -> closeSession();
                case OPEN -> open();
                case TAKE_NEWS -> takeNews();
                case REPORT -> report(task);
                case TELL -> tell();
                default -> work(task, requireSession());
            };
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            return failed(e);
        }
    }

    private Event.Result work(Task task, SyncSession open) throws AgentException, IOException, InterruptedException {
        requireFolder();
        switch (task.action()) {
            case LOOK -> open.lookAtEvents(task.paths());
            case PROBE_FILES -> open.probeFiles();
            case PROBE_SOURCES -> open.probeSources();
            case RETRY -> open.retry(task.isHeldUp());
            case ANNOUNCE -> open.announceVersion();
            case REST -> open.rest();
            case AUDIT -> open.audit();
            case ROUTINE -> open.routine();
            case CHECK_DELIVERY -> aside(task, open, () -> checkDelivery(open));
            case NARROW -> narrow(task, open);
            case CHECK_ROLE -> aside(task, open, () -> checkRole(open));
            case STEP -> {
                Optional<AgentException> refusal = open.step(task.isHeldUp());
                if (refusal.isPresent()) return new Event.Refused(refusal.get(), open.view());
            }
            default -> throw new IllegalArgumentException(task.action() + " needs no table");
        }
        return done();
    }

    private Event.Result done() {
        return new Event.Done(session().map(SyncSession::view).orElse(TableView.CLOSED));
    }

    private Event.Result open() throws AgentException, IOException, InterruptedException {
        requireFolder();
        if (tableFailure != null)
            StoredTable.discardIfDamaged(host.saved().home().resolve(SyncSession.TABLE), tableFailure);
        tableFailure = null;
        if (session == null) session = new SyncSession(parts, host, timing, changes);
        requireSession().askForTag();
        return done();
    }

    private void requireFolder() throws AgentException {
        SyncRecord sync = record();
        Advice toEnd = Advice.of("it goes on when that is back; to end it: ")
                .command("withdraw " + ShellWord.of(sync.artifact()));
        FolderPresence presence = new FolderPresence(
                sync.folder(),
                sync.mounts().stream().filter(sync.folder()::startsWith).toList());
        presence.requireMounts(toEnd);
        presence.requirePath(Advice.of("if you have moved or deleted it: ")
                .command("sync NEW-PATH " + ShellWord.of(sync.target()))
                .and("; ")
                .and(toEnd));
    }

    private Event.Result closeSession() {
        SyncSession open = session;
        session = null;
        if (open != null) open.close();
        host.saved().flush();
        return done();
    }

    private Event.Result takeNews() throws IOException, InterruptedException {
        SyncSession open = session;
        if (open != null) open.takeNews();
        requests.run();
        return done();
    }

    private Event.Result failed(Exception cause) {
        if (cause instanceof RuntimeException failure && !host.isInterrupting()) tableFailure = failure;
        return new Event.Failed(explain(cause), /* isTableInDoubt= */ !(cause instanceof AgentException));
    }

    private AgentException explain(Exception cause) {
        AgentException problem = host.isInterrupting()
                ? ErrorCode.NOT_CURRENT.exception("a command has interrupted the sync", "it goes on by itself")
                : SyncReport.explain(record(), cause);
        lastFailure = problem;
        newOwnerKey = problem.is(ErrorCode.KEY_CHANGED)
                ? parts.fingerprintOf(record().artifact().owner())
                : null;
        return problem;
    }

    // The status

    private Event.Result report(Task task) {
        SyncSession open = session;
        SyncReport next = open == null
                ? SyncReport.without(record(), report.status().version(), task, newOwnerKey)
                : open.report(task, newOwnerKey);
        boolean isNews = teammates.update(next, open == null ? null : open.possession());
        report = next;
        notices.update(next.status(), next.cause(), System.nanoTime());
        return new Event.Reported(isNews);
    }

    private Event.Result tell() {
        boolean isOffline = report.isOffline();
        asides.execute(() -> host.tell(new Event.Told(!isOffline && teammates.tell())));
        return done();
    }

    // Work that waits for the tracker, and so runs aside

    /** Asks on a thread of its own. */
    private interface Question {
        Outcome ask() throws AgentException, IOException;
    }

    /** Gives the table an answer, on the driver's thread. It is dropped if the table has been closed meanwhile. */
    private interface Outcome {
        Event.Answer apply() throws IOException, InterruptedException;
    }

    private void aside(Task task, SyncSession open, Question question) {
        asides.execute(() -> {
            try {
                Outcome outcome = question.ask();
                open.post(() -> host.tell(outcome.apply()));
            } catch (Exception e) {
                open.post(() -> host.tell(new Event.Unanswered(task.action(), explain(e))));
            }
        });
    }

    private Outcome checkDelivery(SyncSession open) throws AgentException {
        Teammates.Delivery delivery = teammates.checkDelivery();
        return () -> new Event.DeliveryChecked(open.noteDelivered(delivery.versions()) || delivery.hasTaker());
    }

    private void narrow(Task task, SyncSession open) {
        teammates.withdrawClaim();
        aside(task, open, () -> {
            Optional<ChainPosition.Parent> kept = teammates.findKept();
            return () -> new Event.Narrowed(kept.isPresent() && open.narrow(kept.get()));
        });
    }

    /** A reader stays one until its user confirms, because its edits were never meant for the others. */
    private Outcome checkRole(SyncSession open) throws AgentException, IOException {
        boolean mayPublish = open.reviewRights();
        return () -> {
            if (!mayPublish) open.becomeReader();
            return new Event.RoleChecked(mayPublish);
        };
    }

    // For the driver

    /** Fails as the sync has, if the table is not open. */
    SyncSession requireSession() throws AgentException {
        SyncSession open = session;
        if (open == null) throw Objects.requireNonNull(lastFailure);
        return open;
    }

    /** Thread-safe. */
    Optional<SyncSession> session() {
        return Optional.ofNullable(session);
    }

    /** The last one that was worked out. Thread-safe. */
    SyncReport report() {
        return report;
    }

    /** Thread-safe. */
    SyncClient.Report ownReport() {
        return teammates.current();
    }

    /** Thread-safe. */
    void retractWarning() {
        notices.retract();
    }

    private SyncRecord record() {
        return host.saved().get();
    }

    @Override
    public void close() {
        asides.shutdownNow();
        asides.close();
    }
}
