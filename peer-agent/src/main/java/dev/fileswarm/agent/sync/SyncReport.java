package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.state.Task;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a sync has last found, for users and for the commands that wait for it.
 *
 * @param isPublishing whether a local change may yet be published without anything else happening
 * @param waiting the kinds of the paths that wait
 * @param problem what stops more than single paths; null if nothing does
 * @param wantedFiles how many are on their way to this machine
 */
record SyncReport(
        WatchStatus status,
        boolean isPublishing,
        Set<Obstacle.Reason> waiting,
        @Nullable AgentException problem,
        long wantedFiles) {
    private static final Logger log = LoggerFactory.getLogger(SyncReport.class);
    private static final int MAX_NAMED_ARRIVALS = 3;

    /** The parts of a status that do not depend on its state. See {@link WatchStatus} for their meanings. The table may be closed. */
    private record Basis(
            SyncRecord sync,
            long version,
            List<String> conflicts,
            @Nullable String polling,
            @Nullable TableState table) {
        /** For a sync that does not look at its paths at the moment. */
        private WatchStatus.Unshared unshared(@Nullable String newOwnerKey) {
            return new WatchStatus.Unshared(
                    table != null && table.hasUnsent() ? WatchStatus.Delivery.ALONE : WatchStatus.Delivery.DONE,
                    List.of(),
                    List.of(),
                    0,
                    0,
                    table == null ? 0 : table.published(),
                    table == null ? sync.selection() : table.selection(),
                    table != null && table.isNarrowing(),
                    /* mayWrite= */ false,
                    newOwnerKey);
        }

        private WatchStatus status(
                WatchStatus.State state,
                @Nullable String problem,
                Advice advice,
                boolean isBehind,
                WatchStatus.Unshared unshared) {
            return new WatchStatus(
                    sync.path(),
                    sync.artifact(),
                    sync.tag(),
                    version,
                    state,
                    problem,
                    advice.text(),
                    advice.commands(),
                    polling,
                    sync.role(),
                    isBehind ? Long.valueOf(version) : null,
                    conflicts,
                    sync.recent(),
                    unshared);
        }
    }

    static SyncReport atStart(SyncRecord sync, long version) {
        Basis basis = new Basis(sync, version, List.of(), null, null);
        WatchStatus.State state = sync.isPaused() ? WatchStatus.State.PAUSED : WatchStatus.State.PENDING;
        WatchStatus status = basis.status(state, null, Advice.NONE, /* isBehind= */ false, basis.unshared(null));
        return new SyncReport(status, /* isPublishing= */ true, Set.of(), null, 0);
    }

    /** For a sync whose table cannot be opened. */
    static SyncReport without(SyncRecord sync, long version, Task task, @Nullable String newOwnerKey) {
        return ofStop(new Basis(sync, version, List.of(), null, null), task, newOwnerKey)
                .orElseGet(() -> atStart(sync, version));
    }

    /**
     * For a sync with an open table.
     *
     * @param polling why the operating system cannot watch the folder; null if it can
     * @param isPlanning whether the planner has work, or has yet to read the tag
     */
    static SyncReport of(
            SyncRecord sync,
            PathTable table,
            @Nullable String polling,
            boolean isPlanning,
            Task task,
            @Nullable String newOwnerKey) {
        TableState.Head head = table.state().head();
        List<String> conflicts = table.list(PathTable.Index.CONFLICTS)
                .limit(PathList.MAX_NOTED)
                .map(PathRow::path)
                .toList();
        Basis basis = new Basis(sync, head == null ? 0 : head.id().number(), conflicts, polling, table.state());
        return ofStop(basis, task, newOwnerKey).orElseGet(() -> ofPaths(basis, table, isPlanning, task));
    }

    /** Empty unless more than single paths wait. */
    private static Optional<SyncReport> ofStop(Basis basis, Task task, @Nullable String newOwnerKey) {
        if (task.isPaused()) return Optional.of(ofPause(basis));
        if (task.problem() != null) return Optional.of(ofProblem(basis, task.problem(), newOwnerKey));
        return Optional.ofNullable(task.refusal()).map(refusal -> ofProblem(basis, explain(basis.sync, refusal), null));
    }

    private static SyncReport ofPause(Basis basis) {
        WatchStatus status =
                basis.status(WatchStatus.State.PAUSED, null, Advice.NONE, /* isBehind= */ false, basis.unshared(null));
        return new SyncReport(status, /* isPublishing= */ false, Set.of(), null, 0);
    }

    private static SyncReport ofPaths(Basis basis, PathTable table, boolean isPlanning, Task task) {
        boolean mayWrite = task.mayPublish() && basis.sync.role() == SyncRole.READER;
        WaitingPaths waiting = new WaitingPaths(basis.sync, table, mayWrite);
        long wanted = table.count(Obstacle.OfPlan.FETCHING);
        boolean isPublishing =
                isPlanning || table.count(Obstacle.OfDisk.UNREAD) + table.count(Obstacle.OfPlan.FILLING) > 0;
        WatchStatus.State state = isPublishing || wanted > 0 ? WatchStatus.State.PENDING : WatchStatus.State.CURRENT;
        if (waiting.problem() != null) state = waiting.needsUser() ? WatchStatus.State.HELD : WatchStatus.State.WAITING;
        boolean isBehind = !table.hasSelected()
                || !Collections.disjoint(
                        waiting.reasons(), List.of(Obstacle.OfPlan.HELD_INCOMING_DELETION, Obstacle.OfPlan.OPEN));
        WatchStatus.Unshared unshared = new WatchStatus.Unshared(
                deliveryOf(table, task.isAlone()),
                table.waitingFor(Obstacle.OfPlan.FETCHING)
                        .limit(MAX_NAMED_ARRIVALS)
                        .map(PathRow::path)
                        .toList(),
                waiting.causes(),
                table.count(Obstacle.OfPlan.HELD_DELETION),
                table.count(Obstacle.OfPlan.HELD_INCOMING_DELETION),
                table.state().published(),
                table.state().selection(),
                table.state().isNarrowing(),
                mayWrite,
                null);
        return new SyncReport(
                basis.status(state, waiting.problem(), waiting.advice(), isBehind, unshared),
                isPublishing,
                waiting.reasons(),
                null,
                wanted);
    }

    private static WatchStatus.Delivery deliveryOf(PathTable table, boolean isAlone) {
        if (table.count(Obstacle.OfPlan.STAYS_LOCAL) > 0) return WatchStatus.Delivery.LOCAL;
        if (!table.state().hasUnsent()) return WatchStatus.Delivery.DONE;
        return isAlone ? WatchStatus.Delivery.ALONE : WatchStatus.Delivery.SENDING;
    }

    private static SyncReport ofProblem(Basis basis, AgentException cause, @Nullable String newOwnerKey) {
        boolean isOffline = cause.is(ErrorCode.TRACKER_UNREACHABLE);
        WatchStatus status = basis.status(
                isOffline || cause.is(ErrorCode.NO_SOURCE) ? WatchStatus.State.WAITING : WatchStatus.State.HELD,
                cause.getMessage(),
                isOffline ? Advice.of("edits wait, and it is tried again") : cause.advice(),
                /* isBehind= */ false,
                basis.unshared(newOwnerKey));
        return new SyncReport(status, /* isPublishing= */ false, Set.of(), cause, 0);
    }

    /** Words a failure of a sync for its user. */
    static AgentException explain(SyncRecord sync, @Nullable Throwable cause) {
        if (cause instanceof AgentException known) {
            boolean isRemoved = known.kind() == AgentException.Kind.NOT_FOUND
                    && !known.is(ErrorCode.FILE_NOT_FOUND)
                    && !known.is(ErrorCode.CHANGE_PRUNED);
            return isRemoved
                    ? known.reworded(
                            sync.target() + " has been removed, or is no longer shared with this machine",
                            Advice.of("your files stay; to end the sync: ")
                                    .command("withdraw " + ShellWord.of(sync.path())))
                    : known;
        }
        Throwable ofDisk = cause instanceof Exception && cause.getCause() instanceof IOException inner ? inner : cause;
        return Optional.ofNullable(ofDisk)
                .filter(Exception.class::isInstance)
                .flatMap(e -> DiskProblems.explain((Exception) e))
                .orElseGet(() -> {
                    log.warn("the sync of {} has failed", sync.path(), cause);
                    return ErrorCode.FOLDER_NOT_WATCHED.exception("it has failed: " + cause, "it is tried again");
                });
    }

    /** The same while the sync has news that it has not looked at. */
    SyncReport pending() {
        boolean isCurrent = status.state() == WatchStatus.State.CURRENT;
        return new SyncReport(
                isCurrent ? status.with(WatchStatus.State.PENDING) : status,
                /* isPublishing= */ true,
                waiting,
                problem,
                wantedFiles);
    }

    /** Whether the sync has done all that it can do at once. */
    boolean isIdle() {
        return !isPublishing && wantedFiles == 0;
    }

    boolean isOffline() {
        return problem != null && problem.is(ErrorCode.TRACKER_UNREACHABLE);
    }

    boolean lacksSource() {
        return waiting.contains(Obstacle.OfPlan.NO_SOURCE) || (problem != null && problem.is(ErrorCode.NO_SOURCE));
    }

    /** Identifies the kinds of trouble, so that each is told once. Empty if there is none. */
    Optional<String> cause() {
        if (problem != null) return Optional.of(problem.code());
        return Optional.of(waiting).filter(kinds -> !kinds.isEmpty()).map(Set::toString);
    }
}
