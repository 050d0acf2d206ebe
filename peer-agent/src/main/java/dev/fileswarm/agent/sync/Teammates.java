package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the other members what this machine has, and learns that of them, through the tracker. Thread-safe. */
final class Teammates {
    private static final Logger log = LoggerFactory.getLogger(Teammates.class);

    /** A report names no path, since a file that waits here may be none of the others' business. */
    private static final List<Map.Entry<Obstacle.Reason, String>> WHY_BEHIND = List.of(
            Map.entry(Obstacle.OfDisk.UNFINISHED, "a file is being written there"),
            Map.entry(Obstacle.OfPlan.NO_SOURCE, "no machine that is online has some of the files"),
            Map.entry(Obstacle.OfPlan.NO_ROOM, "its disk has no room"),
            Map.entry(Obstacle.OfPlan.OPEN, "a file is open there"));

    private final SyncClient tracker;
    private final PeerName self;
    private final Reference tag;

    /** It is held during a request, so that the reports arrive in their order. */
    private final Lock sending = new ReentrantLock();

    private volatile SyncClient.Report current =
            new SyncClient.Report(SyncClient.State.BEHIND, 0, null, false, false, null);
    private volatile SyncClient.@Nullable Report tried;

    /** The head, when the disk has had all of its files that this machine takes. See {@link SyncClient.Report} for the rest. */
    record Possession(ChainPosition.Parent head, boolean hasAll, boolean keepsAll) {}

    /**
     * Where this machine's changes are.
     *
     * @param versions those of which another member has had all files
     * @param hasTaker whether a member is online that is going to fetch the changes
     */
    record Delivery(List<ChainPosition.Parent> versions, boolean hasTaker) {}

    Teammates(SyncParts parts, Reference tag) {
        this.tracker = new SyncClient(parts.tracker());
        this.self = parts.machine();
        this.tag = tag;
    }

    /** Notes the sync's state, and returns whether that is news to the others. */
    boolean update(SyncReport report, @Nullable Possession possession) {
        current = describe(report, report.problem() == null ? possession : null);
        return !current.equals(tried);
    }

    private SyncClient.Report describe(SyncReport report, @Nullable Possession possession) {
        boolean isCaughtUp = possession != null;
        SyncClient.State state = isCaughtUp ? SyncClient.State.CURRENT : SyncClient.State.BEHIND;
        String reason = null;
        if (report.status().state() == WatchStatus.State.PAUSED) {
            state = SyncClient.State.PAUSED;
        } else if (report.problem() != null && !report.isOffline()) {
            state = SyncClient.State.STOPPED;
            reason = ErrorCode.describe(report.problem().code());
        } else if (!isCaughtUp && report.isIdle() && !report.waiting().isEmpty()) {
            reason = WHY_BEHIND.stream()
                    .filter(cause -> report.waiting().contains(cause.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse("some files need its user");
        }
        if (possession == null)
            return new SyncClient.Report(state, current.version(), current.tree(), current.hasAll(), false, reason);
        return new SyncClient.Report(
                state,
                possession.head.number(),
                possession.head.tree(),
                possession.hasAll,
                possession.keepsAll,
                report.waiting().isEmpty() ? null : "some files wait there");
    }

    /** Sends the state that was noted last, and returns whether the tracker has taken it. */
    boolean tell() {
        try {
            send();
            return true;
        } catch (TrackerException | RuntimeException e) {
            log.debug("the state of the sync of {} is not reported: {}", tag, e.toString());
            return false;
        }
    }

    private SyncClient.Report send() throws TrackerException {
        sending.lock();
        try {
            SyncClient.Report report = current;
            tried = report;
            tracker.report(tag, report);
            return report;
        } finally {
            sending.unlock();
        }
    }

    SyncClient.Report current() {
        return current;
    }

    Delivery checkDelivery() throws AgentException {
        List<SyncClient.Member> others = others();
        List<ChainPosition.Parent> versions = others.stream()
                .filter(other -> other.report().hasAll())
                .flatMap(Teammates::versionOf)
                .toList();
        boolean hasTaker = others.stream()
                .anyMatch(other -> other.isPresent()
                        && switch (other.report().state()) {
                            case CURRENT -> other.report().hasAll();
                            case BEHIND -> other.report().reason() == null;
                            case PAUSED, STOPPED -> false;
                        });
        return new Delivery(versions, hasTaker);
    }

    /** Notes that this machine no longer claims to keep the whole folder. */
    void withdrawClaim() {
        SyncClient.Report last = current;
        current = new SyncClient.Report(last.state(), last.version(), last.tree(), last.hasAll(), false, last.reason());
    }

    /** Sends the withdrawal of this machine's claim, and only then finds the newest version that a present member keeps whole. */
    Optional<ChainPosition.Parent> findKept() throws AgentException {
        TrackerProblems.explaining(this::send);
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
