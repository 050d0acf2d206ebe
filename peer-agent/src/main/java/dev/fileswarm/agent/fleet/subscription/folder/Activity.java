package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.fleet.subscription.state.Cause;
import dev.fileswarm.agent.fleet.subscription.state.Status;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The long-running work of one worker: how far it is, and whether it should end. Thread-safe. */
public final class Activity {

    private static final SubscriberProgress NO_DOWNLOAD = SubscriberProgress.waiting(null);

    private final ChangeSignal changes = new ChangeSignal();
    private final AtomicLong importedBytes = new AtomicLong();
    private final AtomicLong receivedBytes = new AtomicLong();

    private volatile Consumer<Status> progressListener = _ -> {};
    private volatile Runnable canceller = () -> {};
    private volatile boolean isStopping;
    private volatile boolean isObsolete;
    private volatile boolean isRestoring;
    private volatile SubscriberProgress download = NO_DOWNLOAD;
    private volatile @Nullable StepProgress step;

    /** Sets the listener that hears when a download or a restoration begins, advances or stalls. It must not block. */
    public void onProgress(Consumer<Status> listener) {
        progressListener = listener;
    }

    /** Sets what ends the running work, in place of the previous action. It must not block, and may be run more than once. */
    public void onCancel(Runnable action) {
        canceller = action;
        if (isCancelled()) action.run();
    }

    /** Cancels the running work, and all later work. */
    public void stop() {
        isStopping = true;
        cancel();
    }

    public void setObsolete(boolean next) {
        boolean wasObsolete = isObsolete;
        isObsolete = next;
        if (next && !wasObsolete) cancel();
    }

    private void cancel() {
        canceller.run();
        changes.signal();
    }

    public boolean isStopping() {
        return isStopping;
    }

    public boolean isCancelled() {
        return isStopping || isObsolete;
    }

    void requireRunning() {
        if (isStopping) throw new CancellationException("the subscription stops");
    }

    /** Makes {@link #await} test its condition again. */
    public void signal() {
        changes.signal();
    }

    /** Waits for a condition whose changes are {@linkplain #signal signalled}. Returns false if the work is cancelled first. */
    public boolean await(BooleanSupplier condition) throws InterruptedException {
        return await(condition, Long.MAX_VALUE);
    }

    private boolean await(BooleanSupplier condition, long timeoutNanos) throws InterruptedException {
        long startNanos = System.nanoTime();
        long seen = changes.count();
        while (!condition.getAsBoolean()) {
            requireRunning();
            long remainingNanos = timeoutNanos - (System.nanoTime() - startNanos);
            if (isObsolete || remainingNanos <= 0) return false;
            seen = changes.await(seen, Duration.ofNanos(remainingNanos));
        }
        return true;
    }

    /** Returns early if the work is cancelled. */
    public void sleep(Duration time) throws InterruptedException {
        await(() -> false, time.toNanos());
    }

    /** Hides the downloads until {@link #endRestoring}, since they may be of other versions. */
    void beginRestoring(String reason) {
        isRestoring = true;
        progressListener.accept(Status.of(Cause.RESTORING, reason));
    }

    void endRestoring() {
        isRestoring = false;
    }

    public void showDownload(SubscriberProgress next) {
        if (isRestoring) return;
        download = next;
        progressListener.accept(
                new Status(next.state() == State.WAITING ? Cause.STALLED : Cause.DOWNLOADING, next.explanation()));
    }

    public void clearDownload() {
        download = NO_DOWNLOAD;
    }

    /** Shows local work; null when it has ended. */
    void showStep(@Nullable StepProgress next) {
        step = next;
    }

    /** The last download's progress, with the local work. */
    public SubscriberProgress progress() {
        return download.withStep(step);
    }

    void countImported(long bytes) {
        importedBytes.updateAndGet(sum -> Math.max(0, sum + bytes));
    }

    void countReceived(long bytes) {
        receivedBytes.addAndGet(bytes);
    }

    /** What has come from other sites. */
    public long importedBytes() {
        return importedBytes.get();
    }

    /** What the finished downloads took on the network. */
    public long receivedBytes() {
        return receivedBytes.get();
    }

    public void resetCounts() {
        importedBytes.set(0);
        receivedBytes.set(0);
    }
}
