package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Replica;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the other members what this machine has, and learns that of them, through the tracker. Only the loop's thread uses it. */
@NullMarked
final class Teammates {
    private static final Logger log = LoggerFactory.getLogger(Teammates.class);

    /** A report names no path, since a file that waits here may be none of the others' business. */
    private static final Map<Obstacle.Reason, String> WHY_BEHIND = new EnumMap<>(Map.of(
            Obstacle.Reason.NO_SOURCE, "no machine that is online has some of the files",
            Obstacle.Reason.NO_ROOM, "its disk has no room",
            Obstacle.Reason.OPEN, "a file is open there",
            Obstacle.Reason.UNFINISHED, "a file is being written there"));

    private final SyncClient tracker;
    private final PeerName self;
    private final Reference tag;
    private final SyncTiming timing;

    private volatile SyncClient.Report current =
            new SyncClient.Report(SyncClient.State.BEHIND, 0, null, false, false, null);
    private SyncClient.@Nullable Report sent;
    private long dueNanos = System.nanoTime();

    Teammates(SyncParts parts, Reference tag, SyncTiming timing) {
        this.tracker = new SyncClient(parts.tracker());
        this.self = parts.machine();
        this.tag = tag;
        this.timing = timing;
    }

    /** Notes the sync's state, and sends it when it is due. A short pause lets the states of one save share a request. */
    void update(SyncReport report, @Nullable SyncSession session) {
        current = describe(report, session);
        long soonNanos = System.nanoTime() + timing.quiet().toNanos() / 4;
        if (sent != null && !current.equals(sent) && soonNanos - dueNanos < 0) dueNanos = soonNanos;
        if (nanosToNext() > 0) return;
        dueNanos = System.nanoTime() + 2 * timing.settleNanos();
        sent = null;
        try {
            if (!report.isOffline()) send(current);
        } catch (TrackerException e) {
            log.debug("the state of the sync of {} is not reported: {}", tag, e.toString());
        }
    }

    private SyncClient.Report describe(SyncReport report, @Nullable SyncSession session) {
        boolean isCaughtUp = session != null && report.problem() == null && session.table.hasSelected();
        SyncClient.State state = isCaughtUp ? SyncClient.State.CURRENT : SyncClient.State.BEHIND;
        String reason = null;
        if (report.status().state() == WatchStatus.State.PAUSED) {
            state = SyncClient.State.PAUSED;
        } else if (report.problem() != null && !report.isOffline()) {
            state = SyncClient.State.STOPPED;
            reason = ErrorCode.describe(report.problem().code());
        } else if (!isCaughtUp && report.isIdle() && !report.waiting().isEmpty()) {
            reason = WHY_BEHIND.entrySet().stream()
                    .filter(cause -> report.waiting().contains(cause.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse("some files need its user");
        }
        if (session == null || !isCaughtUp)
            return new SyncClient.Report(state, current.version(), current.tree(), current.hasAll(), false, reason);
        ChainPosition.Parent head =
                Objects.requireNonNull(session.table.state().head()).id();
        return new SyncClient.Report(
                state,
                head.number(),
                head.tree(),
                session.table.hasAll(),
                session.replica.keepsAll(),
                report.waiting().isEmpty() ? null : "some files wait there");
    }

    private void send(SyncClient.Report report) throws TrackerException {
        tracker.report(tag, report);
        sent = report;
        dueNanos = System.nanoTime() + timing.minuteNanos();
    }

    /** Thread-safe. */
    SyncClient.Report current() {
        return current;
    }

    long nanosToNext() {
        return dueNanos - System.nanoTime();
    }

    /** Tells the replica what the others have had, and returns whether one is online that is going to fetch this machine's changes. */
    boolean checkDelivery(Replica replica) throws AgentException {
        List<SyncClient.Member> others = others();
        others.stream()
                .filter(other -> other.report().hasAll())
                .flatMap(Teammates::versionOf)
                .forEach(replica::delivered);
        return others.stream()
                .anyMatch(other -> other.isPresent()
                        && switch (other.report().state()) {
                            case CURRENT -> other.report().hasAll();
                            case BEHIND -> other.report().reason() == null;
                            case PAUSED, STOPPED -> false;
                        });
    }

    /** Withdraws this machine's claim to keep the whole folder, and then returns the newest version that a present member keeps whole. */
    Optional<ChainPosition.Parent> findKept() throws AgentException {
        SyncClient.Report withdrawn = new SyncClient.Report(
                current.state(), current.version(), current.tree(), current.hasAll(), false, current.reason());
        TrackerProblems.explaining(() -> {
            send(withdrawn);
            return withdrawn;
        });
        return others().stream()
                .filter(other -> other.isPresent() && other.report().keepsAll())
                .flatMap(Teammates::versionOf)
                .max(Comparator.comparingLong(ChainPosition.Parent::number));
    }

    private List<SyncClient.Member> others() throws AgentException {
        return TrackerProblems.explaining(() -> tracker.members(tag)).stream()
                .filter(member -> !member.peer().equals(self))
                .toList();
    }

    private static Stream<ChainPosition.Parent> versionOf(SyncClient.Member member) {
        return Optional.ofNullable(member.report().tree())
                .map(tree -> new ChainPosition.Parent(member.report().version(), tree))
                .stream();
    }
}
