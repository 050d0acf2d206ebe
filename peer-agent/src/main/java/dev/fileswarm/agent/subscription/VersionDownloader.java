package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.DiskProblems;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the downloads of one version on a thread of their own, shows their progress, and ends them when it is superseded. */
final class VersionDownloader implements KeptVersions.Downloader {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration BUSY_BACKOFF = Duration.ofMillis(500);

    /** Every download waits briefly while it connects to its sources. */
    private static final Duration STALLED_AFTER = Duration.ofSeconds(3);

    private final ArtifactVersion version;
    private final FollowerStatus status;
    private final Semaphore slots;
    private volatile long advancedNanos;
    private volatile long doneBytes;

    /**
     * Prepares the downloads of a version.
     *
     * @param slots bounds the downloads of all subscriptions; one that has stalled gives up its slot
     */
    VersionDownloader(ArtifactVersion version, FollowerStatus status, Semaphore slots) {
        this.version = version;
        this.status = status;
        this.slots = slots;
    }

    @Override
    public <T> T run(KeptVersions.Call<T> call) throws AgentException, IOException, InterruptedException {
        while (!slots.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            requireNeeded();
            status.showDownload(version, SubscriberProgress.waiting("other subscriptions are downloading"));
        }
        boolean hasSlot = true;
        advancedNanos = System.nanoTime();
        show(State.DOWNLOADING, 0, null);
        FutureTask<T> task = new FutureTask<>(() -> DiskProblems.explaining(() -> whenFree(call)));
        Thread thread =
                Thread.ofVirtual().name("download " + version.reference()).start(task);
        try {
            while (!thread.join(POLL_INTERVAL)) {
                requireNeeded();
                if (hasSlot && isStalled()) {
                    hasSlot = false;
                    slots.release();
                }
            }
            return task.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case AgentException failure -> throw failure;
                case IOException failure -> throw failure;
                case InterruptedException _ -> throw new CancellationException("the agent stops");
                case null, default ->
                    throw new IllegalStateException("the download of " + version.reference() + " failed", e);
            }
        } finally {
            thread.interrupt();
            thread.join();
            if (hasSlot) slots.release();
        }
    }

    private void requireNeeded() {
        if (!status.needs(version)) throw new CancellationException("the version is no longer wanted");
    }

    /** Waits while another download has the same content. This one then copies it locally. */
    private <T> T whenFree(KeptVersions.Call<T> call) throws AgentException, IOException, InterruptedException {
        while (true) {
            try {
                return call.make(this::on);
            } catch (AgentException e) {
                if (!e.is(ErrorCode.CONTENT_BEING_FETCHED) && !e.is(ErrorCode.DOWNLOAD_RUNNING)) throw e;
                show(State.WAITING, 0, e.getMessage());
            }
            Thread.sleep(BUSY_BACKOFF);
        }
    }

    private void on(AgentEvent event) {
        if (event instanceof AgentEvent.Hashing) advancedNanos = System.nanoTime();
        if (!(event instanceof AgentEvent.Progress progress)) return;
        if (progress.bytes() != doneBytes) advancedNanos = System.nanoTime();
        doneBytes = progress.bytes();
        if (progress.waitingFor() != null && isStalled()) show(State.WAITING, 0, progress.waitingFor());
        else show(State.DOWNLOADING, progress.bytesPerSecond(), null);
    }

    private boolean isStalled() {
        return System.nanoTime() - advancedNanos > STALLED_AFTER.toNanos();
    }

    /** The body is slightly larger than the files, because of its padding. */
    private void show(State state, long bytesPerSecond, @Nullable String reason) {
        long shownBytes = Math.min(doneBytes, version.size());
        status.showDownload(
                version, new SubscriberProgress(state, shownBytes, version.size(), bytesPerSecond, 0, reason));
    }
}
