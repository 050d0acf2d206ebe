package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.serve.ChangeEvents;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a session takes its next step, and does the chores that no event announces. Only the loop's thread uses it. Its times are
 * nanoseconds since its start.
 */
final class SyncSchedule implements AutoCloseable {
    /** The tracker takes 600 versions a minute from one machine. */
    private static final int BURST_VERSIONS = 30;

    /** A larger folder is exported only on demand, and every ten minutes. */
    private static final long MAX_EAGER_EXPORT_ROWS = 2_000;

    /** How long the files of a command may take to be hashed, and still share a version. */
    private static final Duration COMMAND_PATIENCE = Duration.ofMinutes(1);

    private static final int MAX_PROBED_PATHS = 1_000;
    private static final int MAX_DOUBLINGS = 8;

    private enum Chore {
        /** Tries the files again that a program was using. */
        PROBE,
        /** Tries all else again that waits. */
        RETRY,
        /** Tells the others which version this machine has. */
        ANNOUNCE,
        /** Asks whether another member has this machine's changes. */
        DELIVERY,
        /** Removes the files outside the selection that another member keeps. */
        NARROW,

        /** Does what can wait until the folder rests. */
        REST,
        /** Compares every path with the table, since events can be lost. */
        AUDIT,
        /** Checks the tag and the members, once a minute. */
        ROUTINE
    }

    private final SyncSession.Host host;
    private final SyncSession session;
    private final PathTable table;
    private final Replica replica;
    private final SyncTiming timing;
    private final ChangeEvents events;
    private final RecentChanges changes;
    private final Teammates teammates;
    private final WorkBudget.Job audits;
    private final WorkBudget.Job retries;
    private final Map<Chore, Long> dueNanos = new EnumMap<>(Chore.class);
    private final long startNanos = System.nanoTime();
    private final long quietNanos;

    private @Nullable AgentException refusal;
    private int refusals;
    private long refusedUntilNanos;
    private long steppedNanos;
    private long paceNanos;
    private long vacatedPaths;
    private long vacatedNanos = Long.MIN_VALUE / 2;

    /** Since when there has been work for the next step; null if there is none. */
    private @Nullable Long workNanos;

    private int probes;
    private long retriedAllUntilNanos;
    private int deliveryChecks;
    private boolean isAlone;
    private boolean mayWrite;
    private long exportedNanos;
    private boolean isAuditing;
    private boolean isClosed;

    SyncSchedule(
            SyncParts parts,
            SyncSession.Host host,
            SyncSession session,
            SyncTiming timing,
            ChangeEvents events,
            RecentChanges changes,
            Teammates teammates) {
        this.teammates = teammates;
        this.changes = changes;
        this.host = host;
        this.session = session;
        this.table = session.table;
        this.replica = session.replica;
        this.timing = timing;
        this.events = events;
        this.audits = parts.work().newJob();
        this.retries = parts.work().newJob();
        this.quietNanos = timing.quiet().toNanos();
        schedule(Chore.RETRY, timing.settleNanos());
        schedule(Chore.DELIVERY, quietNanos / 2);
        schedule(Chore.NARROW, timing.settleNanos());
        schedule(Chore.AUDIT, timing.minuteNanos());
        schedule(Chore.ROUTINE, timing.minuteNanos());
    }

    /** Why the tag takes no change of this machine at the moment; null if it does. */
    @Nullable
    AgentException refusal() {
        return refusal;
    }

    /** Whether no other member was online when this machine last had something for them. */
    boolean isAlone() {
        return isAlone;
    }

    /** Call this after a look at the paths of events. Those have waited for the other end of a move already. */
    void folderHasChanged() {
        probes = 0;
        vacatedPaths = table.countVacated();
    }

    void memberIsOnline() {
        isAlone = false;
        checkDeliverySoon();
    }

    private void checkDeliverySoon() {
        deliveryChecks = 0;
        schedule(Chore.DELIVERY, quietNanos);
    }

    void auditSoon() {
        schedule(Chore.AUDIT, 0);
    }

    long nanosToNext() {
        long next = Collections.min(dueNanos.values());
        return (replica.hasWork() ? Math.min(next, stepNanos()) : next) - now();
    }

    /** Files that are being hashed had better share a version, and versions must not outrun the tracker's limit. */
    private long stepNanos() {
        long paced = paceNanos - BURST_VERSIONS * quietNanos / 4;
        long patienceNanos = host.hasCommand() ? COMMAND_PATIENCE.toNanos() : quietNanos / 2;
        return Math.max(
                Math.max(paced, endOfMovesNanos()), session.reads.hasSmallFiles() ? steppedNanos + patienceNanos : 0);
    }

    /** Both ends of a move have to be in the table before a step, but a scan can find one whose other is still on its way as an event. */
    private long endOfMovesNanos() {
        long count = table.countVacated();
        if (count > vacatedPaths) vacatedNanos = now();
        vacatedPaths = count;
        if (workNanos == null) workNanos = now();
        long latestNanos = workNanos + timing.settleNanos();
        return changes.hasVanished() ? latestNanos : Math.min(latestNanos, vacatedNanos + timing.vanishedNanos());
    }

    boolean isStepDue() {
        return replica.hasWork() && now() >= stepNanos();
    }

    void step() throws AgentException, IOException, InterruptedException {
        Replica.Role role = role();
        replica.become(role);
        TreeId lastSent = table.state().sending();
        try {
            session.step();
            if (role != Replica.Role.HELD_UP_WRITER && table.count(PathTable.Index.DUE) == 0) {
                refusal = null;
                refusals = 0;
            }
        } catch (AgentException e) {
            if (!session.tag.isRefused() || e.is(ErrorCode.TRACKER_UNREACHABLE)) throw e;
            refusal = e;
            refusedUntilNanos = now() + timing.backoffNanos(refusals++);
            if (e.is(ErrorCode.NOT_ALLOWED)) checkRole();
        }
        steppedNanos = now();
        workNanos = null;
        if (!Objects.equals(lastSent, table.state().sending())) {
            paceNanos = Math.max(paceNanos, now()) + quietNanos / 4;
            checkDeliverySoon();
        }
        scheduleProbe();
        schedule(Chore.ANNOUNCE, quietNanos / 2);
        dueNanos.put(Chore.REST, now() + quietNanos);
    }

    private Replica.Role role() {
        if (!session.isWriter()) return Replica.Role.READER;
        return now() < refusedUntilNanos ? Replica.Role.HELD_UP_WRITER : Replica.Role.WRITER;
    }

    /** A reader stays one until its user confirms, because its edits were never meant for the others. */
    private void checkRole() throws AgentException, IOException {
        try {
            session.tag.requireWritable();
            mayWrite = !session.isWriter();
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NOT_ALLOWED)) throw e;
            mayWrite = false;
            host.update(sync -> sync.as(SyncRole.READER));
            host.saveRecord();
            replica.become(Replica.Role.READER);
            refusal = null;
        }
    }

    /** Whether this machine is a reader that the owner has made a writer. */
    boolean mayWrite() {
        return mayWrite;
    }

    void routineSoon() {
        schedule(Chore.ROUTINE, 0);
    }

    void runChores() throws AgentException, IOException, InterruptedException {
        for (Chore chore : Chore.values()) {
            if (dueNanos.getOrDefault(chore, Long.MAX_VALUE) > now()) continue;
            dueNanos.remove(chore);
            switch (chore) {
                case PROBE -> probe();
                case RETRY -> retry();
                case ANNOUNCE -> session.announceVersion();
                case DELIVERY -> checkDelivery();
                case NARROW -> narrow();
                case REST -> rest();
                case AUDIT -> audit();
                case ROUTINE -> routine();
            }
        }
    }

    /** The operating system does not report that a file was closed, and a member that has just started may not be listed yet. */
    private void probe() throws IOException {
        long lacking = table.count(Obstacle.Reason.NO_SOURCE);
        if (table.count(Obstacle.Reason.UNFINISHED) + table.count(Obstacle.Reason.OPEN) + lacking == 0) {
            probes = 0;
            return;
        }
        probes = Math.min(probes + 1, MAX_DOUBLINGS);
        scheduleProbe();
        table.waitingFor(Obstacle.Reason.UNFINISHED).forEach(session.reads::add);
        replica.retry(Obstacle.Reason.OPEN);
        if (lacking > 0 && lacking <= MAX_PROBED_PATHS && probes < MAX_DOUBLINGS) session.retryFetches();
    }

    private void scheduleProbe() {
        schedule(Chore.PROBE, Math.min(timing.settleNanos(), (quietNanos / 10) << probes));
    }

    private void retry() throws IOException {
        schedule(Chore.RETRY, timing.settleNanos());
        replica.become(role());
        if (session.countWaiting() > MAX_PROBED_PATHS && now() < retriedAllUntilNanos) return;
        retries.begin();
        session.retryFetches();
        session.retryObstacles();
        retriedAllUntilNanos = now() + retries.end(WorkBudget.Kind.WAITING, timing.settleNanos());
    }

    private void checkDelivery() throws AgentException {
        if (!table.state().hasUnsent()) return;
        schedule(Chore.DELIVERY, Math.min(2 * timing.settleNanos(), (quietNanos / 2) << deliveryChecks));
        deliveryChecks = Math.min(deliveryChecks + 1, MAX_DOUBLINGS);
        isAlone = !teammates.checkDelivery(replica) && table.state().hasUnsent();
    }

    /** Does what a command waits for, which has changed the selection or asks for the state. */
    void checkTeamNow() {
        Stream.of(Chore.NARROW, Chore.DELIVERY).forEach(chore -> schedule(chore, 0));
    }

    private void narrow() throws AgentException, IOException, InterruptedException {
        if (!table.state().isNarrowing()) return;
        schedule(Chore.NARROW, replica.hasWork() ? quietNanos : 2 * timing.settleNanos());
        Optional<ChainPosition.Parent> kept = replica.hasWork() ? Optional.empty() : teammates.findKept();
        if (kept.isEmpty()) return;
        replica.narrow(kept.get());
        // Each pass reads the whole table.
        dueNanos.put(Chore.NARROW, now() + timing.minuteNanos());
        schedule(Chore.REST, quietNanos);
    }

    private void rest() throws IOException {
        host.update(sync -> sync.selecting(table.state().selection()));
        host.saveRecord();
        session.tidy();
        if (session.countRows() <= MAX_EAGER_EXPORT_ROWS) export();
    }

    private void export() {
        if (!session.chronicle.isOutdated()) return;
        Future<?> _ = session.chronicle.export(table.state().head());
        exportedNanos = now();
    }

    private void audit() {
        if (isAuditing) return;
        isAuditing = true;
        audits.begin();
        session.audit(changed -> {
            if (isClosed) return;
            isAuditing = false;
            schedule(
                    Chore.AUDIT,
                    events.areComplete()
                            ? audits.end(WorkBudget.Kind.WALKS, timing.minuteNanos())
                            : audits.end(WorkBudget.Kind.POLLING, timing.settleNanos()));
            if (changed.contains(RecentChanges.ALL)) events.renew();
            session.look(changed);
        });
    }

    private void routine() throws AgentException, IOException {
        schedule(Chore.ROUTINE, timing.minuteNanos());
        if (now() - exportedNanos > 10 * timing.minuteNanos()) export();
        session.sources.refresh();
        session.lender.review();
        session.askForTag();
        Stream.of(
                        Obstacle.Reason.NO_SOURCE,
                        Obstacle.Reason.UNFINISHED,
                        Obstacle.Reason.KEPT_BACK,
                        Obstacle.Reason.LEFT_OVER)
                .forEach(replica::retry);
        checkRole();
    }

    private void schedule(Chore chore, long delayNanos) {
        dueNanos.merge(chore, now() + delayNanos, Math::min);
    }

    private long now() {
        return System.nanoTime() - startNanos;
    }

    @Override
    public void close() {
        isClosed = true;
        audits.release();
        retries.release();
    }
}
