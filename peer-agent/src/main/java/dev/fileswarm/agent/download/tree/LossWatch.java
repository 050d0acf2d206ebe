package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the events of the download of a version or file. While that waits, it consults {@link LostVersions} and puts the cause into the progress
 * events, which must all come from one thread.
 */
@NullMarked
public final class LossWatch implements AgentListener {
    /** Every download waits briefly while it connects to its sources. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final LostVersions versions;
    private final FetchRequest request;
    private final JobControl job;
    private final AgentListener listener;

    private @Nullable CompletableFuture<LostVersions.Verdict> inquiry;
    private LostVersions.Verdict verdict = LostVersions.Verdict.NONE;
    private final Set<String> toldRemedies = new HashSet<>();
    private long receivedBytes;
    private long activeNanos = System.nanoTime();
    private long dueNanos = activeNanos + FIRST_PAUSE.toNanos();

    public LossWatch(LostVersions versions, FetchRequest request, JobControl job, AgentListener listener) {
        this.versions = versions;
        this.request = request;
        this.job = job;
        this.listener = listener;
    }

    /** For a download of only the index. */
    public static LossWatch ofIndex(LostVersions versions, ArtifactVersion version, AgentListener listener) {
        return new LossWatch(
                versions, FetchRequest.toStream(version, "", FetchOptions.DEFAULT), JobControl.NONE, listener);
    }

    @Override
    public void on(AgentEvent event) {
        listener.on(event instanceof AgentEvent.Progress progress ? explained(progress) : event);
    }

    private AgentEvent.Progress explained(AgentEvent.Progress progress) {
        if (progress.bytes() != receivedBytes || progress.state().equals("paused")) reset(progress.bytes());
        if (progress.waitingFor() != null) inquire();
        String cause = progress.waitingFor() == null ? null : verdict.cause();
        job.lost(cause);
        return cause == null ? progress : progress.waitingBecause(cause);
    }

    private void reset(long bytes) {
        receivedBytes = bytes;
        activeNanos = System.nanoTime();
        dueNanos = activeNanos + FIRST_PAUSE.toNanos();
        inquiry = null;
        verdict = LostVersions.Verdict.NONE;
    }

    private void inquire() {
        long nowNanos = System.nanoTime();
        if (inquiry == null) {
            if (nowNanos - dueNanos >= 0) inquiry = versions.inquire(request);
        } else if (inquiry.isDone()) {
            verdict = inquiry.join();
            inquiry = null;
            dueNanos =
                    nowNanos + Math.clamp((nowNanos - activeNanos) / 4, FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
            switch (verdict.successor()) {
                case FetchRequest.Tree version -> job.overtakenBy(version);
                case FetchRequest.File file -> job.replacedBy(file, Objects.requireNonNull(verdict.cause()));
                case null, default -> {}
            }
            String remedy = verdict.remedy();
            if (remedy != null && toldRemedies.add(remedy)) listener.on(new AgentEvent.Note(remedy));
        }
    }
}
