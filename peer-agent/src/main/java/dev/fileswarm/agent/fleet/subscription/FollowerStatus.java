package dev.fileswarm.agent.fleet.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.StepProgress;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.Attachment;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriptionStatus.Leftover;
import dev.fileswarm.agent.tracker.Assignment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The newest goal of a {@link Follower} and its progress, shared between its thread and the others. Thread-safe. */
final class FollowerStatus {
    /**
     * A consistent view.
     *
     * @param goal null while the tag is unknown
     * @param refused the tracker's last assignment if it failed verification; the progress then says why
     * @param importedBytes what has come from other sites since the goal's tag move
     * @param readyVersion the last good version, if the machine is ready with it until its turn
     * @param judgedVersion see {@link FolderRecord#judged}
     * @param hasWithdrawn whether the machine gives up its turn as a canary
     */
    record Snapshot(
            @Nullable Goal goal,
            @Nullable Assignment refused,
            SubscriberProgress progress,
            List<Leftover> leftovers,
            long importedBytes,
            @Nullable Long readyVersion,
            List<Attachment> attachments,
            @Nullable Long judgedVersion,
            boolean hasWithdrawn) {}

    /** A canary's turn. It leaves {@code OPEN} once, so the tracker never replaces a canary that goes on to switch. */
    private enum Turn {
        OPEN,
        TAKEN,
        WITHDRAWN
    }

    static final String HOOK_IS_RUNNING = "the hook is running";

    private final Runnable onChange;

    @GuardedBy("this")
    private Runnable goalWatcher = () -> {};

    @GuardedBy("this")
    private @Nullable Goal goal;

    /** Whether the follower has yet to take up the newest goal. */
    @GuardedBy("this")
    private boolean isNew;

    @GuardedBy("this")
    private SubscriberProgress progress = SubscriberProgress.waiting(null);

    @GuardedBy("this")
    private @Nullable Assignment refused;

    @GuardedBy("this")
    private Advice refusal = Advice.NONE;

    @GuardedBy("this")
    private boolean isStopping;

    @GuardedBy("this")
    private long importedBytes;

    @GuardedBy("this")
    private List<Leftover> leftovers = List.of();

    @GuardedBy("this")
    private List<Attachment> attachments = List.of();

    @GuardedBy("this")
    private boolean needsAttachedHook;

    @GuardedBy("this")
    private Turn turn = Turn.OPEN;

    @GuardedBy("this")
    private @Nullable Long judgedVersion;

    /** Names the missing files while they are being restored; otherwise null. */
    @GuardedBy("this")
    private @Nullable String restoring;

    /** The switch whose hook is running; null for none. */
    @GuardedBy("this")
    private FolderRecord.@Nullable Switch hookSwitch;

    @GuardedBy("this")
    private @Nullable Long readyVersion;

    @GuardedBy("this")
    private @Nullable StepProgress step;

    /** What the tracker has acknowledged last. */
    @GuardedBy("this")
    private @Nullable Snapshot reported;

    /**
     * Starts without a goal.
     *
     * @param onChange hears of changes that should be reported at once; must not block
     */
    FollowerStatus(Runnable onChange) {
        this.onChange = onChange;
    }

    /** Sets the goal, or clears it if the tag does not exist. */
    synchronized void assign(@Nullable Goal next) {
        if (refused == null && Objects.equals(next, goal)) return;
        // The tracker counts a subscriber as waiting until it has reported on a move.
        boolean isNewMove = next != null && goal != null && next.counter() > goal.counter();
        refused = null;
        if (next == null || goal == null || !next.isSameTry(goal)) {
            // In batches the tracker names the hook. It would take a reason to mean that the hook's place is free.
            Long hookVersion = hookSwitch == null ? null : hookSwitch.to();
            boolean namesHook = hookVersion != null && next != null && !next.isInBatches();
            progress =
                    SubscriberProgress.waiting(namesHook ? "the hook of v" + hookVersion + " is still running" : null);
            readyVersion = null;
        }
        if (next == null || goal == null || next.counter() != goal.counter()) importedBytes = 0;
        if (next == null || goal == null || !next.isSameTry(goal) || !next.isCanary()) turn = Turn.OPEN;
        goal = next;
        isNew = true;
        goalChanged();
        if (!isNewMove) onChange.run();
    }

    /** Makes the follower take up its goal again. Until then it does not count as live. */
    synchronized void reconsider() {
        if (isLive()) set(SubscriberProgress.waiting(null));
        isNew = true;
        goalChanged();
    }

    /** A first attempt counts as downloading: a watcher takes a subscriber that waits with a reason for one without a source. */
    synchronized void beginRestoring(String reason) {
        restoring = reason;
        boolean isWaiting = progress.state() == SubscriberProgress.State.WAITING;
        if (goal != null && (isLive() || (isWaiting && !reason.equals(progress.reason()))))
            set(new SubscriberProgress(
                    SubscriberProgress.State.DOWNLOADING, 0, goal.version().size(), 0, 0, reason));
    }

    synchronized void endRestoring() {
        restoring = null;
    }

    /** Shows local work beside the state; null when it has ended. */
    synchronized void showStep(@Nullable StepProgress next) {
        step = next;
    }

    synchronized void showHook(FolderRecord.@Nullable Switch change) {
        hookSwitch = change;
        if (!shownProgress().equals(progress)) onChange.run();
    }

    /** After a restart, the goal's hook runs before the follower takes up that goal. It is shown as before the restart. */
    @GuardedBy("this")
    private SubscriberProgress shownProgress() {
        if (goal == null || hookSwitch == null || progress.state() != SubscriberProgress.State.WAITING) return progress;
        boolean isHookOfGoal = !hookSwitch.isRevert()
                && hookSwitch.counter() == goal.counter()
                && hookSwitch.attempt() == goal.attempt()
                && Objects.equals(hookSwitch.to(), goal.version().number());
        long size = goal.version().size();
        return isHookOfGoal
                ? new SubscriberProgress(SubscriberProgress.State.STAGED, size, size, 0, 0, HOOK_IS_RUNNING)
                : progress;
    }

    synchronized void showReady(Goal pursued, @Nullable Long lastGood) {
        if (goal == null || !goal.isSameTry(pursued) || Objects.equals(readyVersion, lastGood)) return;
        readyVersion = lastGood;
        onChange.run();
    }

    synchronized boolean undoes(FolderRecord.Switch change) {
        return goal != null && goal.undoes(change);
    }

    synchronized void markReported(Snapshot acknowledged) {
        reported = acknowledged;
        notifyAll();
    }

    /** Shows a state, and waits until the tracker has acknowledged it. Returns false if the goal has to be taken up anew. */
    synchronized boolean showAndAwaitReport(Goal pursued, SubscriberProgress next) throws InterruptedException {
        show(pursued, next);
        onChange.run();
        while (isNewest(pursued) && !isNew) {
            if (reported != null && pursued.equals(reported.goal()) && next.equals(reported.progress())) return true;
            wait();
        }
        return false;
    }

    synchronized void showAttachments(List<Attachment> next) {
        if (next.equals(attachments)) return;
        attachments = List.copyOf(next);
        withdrawIfHookless();
        onChange.run();
    }

    synchronized void showJudged(@Nullable Long version) {
        judgedVersion = version;
    }

    /** From now on, the machine switches as a canary only while a hook is attached. */
    synchronized void requireAttachedHook() {
        needsAttachedHook = true;
    }

    /** Returns whether a staged canary may begin its switch. A hook that leaves after this may have been killed by the version. */
    synchronized boolean takeTurn(Goal pursued) {
        if (!isNewest(pursued) || turn == Turn.WITHDRAWN) return false;
        turn = Turn.TAKEN;
        return true;
    }

    /** In other states, as after a restart, the machine may have switched already. */
    @GuardedBy("this")
    private void withdrawIfHookless() {
        if (!needsAttachedHook || turn != Turn.OPEN || goal == null || !goal.isCanary()) return;
        boolean isBeforeSwitch = progress.state() == SubscriberProgress.State.STAGED
                || (progress.state() == SubscriberProgress.State.DOWNLOADING && restoring == null);
        if (!isBeforeSwitch || attachments.stream().anyMatch(Attachment::judgesNextSwitch)) return;
        turn = Turn.WITHDRAWN;
        onChange.run();
    }

    synchronized void showLeftovers(List<Leftover> next) {
        leftovers = List.copyOf(next);
    }

    /** Records an assignment that failed verification, which leaves the goal as it is. Returns whether that is news. */
    synchronized boolean refuse(Assignment assignment, Advice reason) {
        boolean isNews = refused == null || !reason.equals(refusal);
        refused = assignment;
        refusal = reason;
        onChange.run();
        return isNews;
    }

    synchronized void stop() {
        isStopping = true;
        goalChanged();
    }

    /** Runs an action now and whenever the goal changes, in place of the previous action. It must not block. */
    synchronized void watchGoal(Runnable action) {
        goalWatcher = action;
        action.run();
    }

    @GuardedBy("this")
    private void goalChanged() {
        notifyAll();
        goalWatcher.run();
    }

    synchronized boolean isStopping() {
        return isStopping;
    }

    /** Waits for a goal that has not been taken up, or returns the same one after the pause. Empty once the follower is to stop. */
    synchronized Optional<Goal> awaitGoal(Duration pause) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + pause.toNanos();
        while (!isStopping && (goal == null || (!isNew && deadlineNanos - System.nanoTime() > 0))) {
            if (goal == null) wait();
            else TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
        isNew = false;
        return isStopping ? Optional.empty() : Optional.ofNullable(goal);
    }

    /** Waits for any goal, without taking it up. */
    synchronized Optional<Goal> peekGoal(Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!isStopping && goal == null && deadlineNanos - System.nanoTime() > 0)
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        return Optional.ofNullable(goal);
    }

    synchronized boolean isNewest(Goal pursued) {
        return !isStopping && pursued.equals(goal);
    }

    synchronized boolean needs(ArtifactVersion version) {
        return !isStopping && goal != null && (goal.needs(version) || (restoring != null && !isNew));
    }

    /** Shows the progress towards a goal, unless that has been superseded or is to be reconsidered. */
    synchronized void show(Goal pursued, SubscriberProgress next) {
        if (pursued.equals(goal) && !isNew) set(next);
    }

    /** Shows the progress of a download, which serves every goal that needs its version. */
    synchronized void showDownload(ArtifactVersion version, SubscriberProgress next) {
        if (restoring == null && needs(version)) set(next);
    }

    synchronized void countImported(ArtifactVersion version, long bytes) {
        if (needs(version)) importedBytes = Math.max(0, importedBytes + bytes);
    }

    /** Whether the newest goal is shown as live. */
    synchronized boolean isLive() {
        return progress.state() == SubscriberProgress.State.LIVE;
    }

    @GuardedBy("this")
    private void set(SubscriberProgress next) {
        boolean isOtherState = next.state() != progress.state();
        // The start of a download can wait for the next periodic report, before which a small update is live.
        boolean isStart = progress.equals(SubscriberProgress.waiting(null))
                && next.state() == SubscriberProgress.State.DOWNLOADING;
        progress = next;
        withdrawIfHookless();
        if (isLive()) readyVersion = null;
        if (isOtherState && !isStart) onChange.run();
    }

    synchronized Snapshot snapshot() {
        boolean staysOnLastGood = goal != null
                && refused == null
                && hookSwitch == null
                && (!goal.maySwitch() || progress.state() == SubscriberProgress.State.FAILED);
        return new Snapshot(
                goal,
                refused,
                refused == null ? shownProgress().withStep(step) : SubscriberProgress.failed(refusal),
                leftovers,
                importedBytes,
                staysOnLastGood ? readyVersion : null,
                attachments,
                judgedVersion,
                turn == Turn.WITHDRAWN);
    }
}
