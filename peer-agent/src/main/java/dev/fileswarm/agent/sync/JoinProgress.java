package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.time.Duration;
import java.util.List;

/** Tells a command how far the files are that its sync is fetching. Not thread-safe. */
final class JoinProgress {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final SyncDriver driver;
    private final AgentListener listener;
    private final long startNanos = System.nanoTime();
    private long toldNanos = startNanos;
    private long totalBytes;
    private long totalFiles;

    JoinProgress(SyncDriver driver, AgentListener listener) {
        this.driver = driver;
        this.listener = listener;
    }

    void tell(SyncReport report) {
        long nowNanos = System.nanoTime();
        if (report.wantedFiles() == 0 || nowNanos - toldNanos < INTERVAL.toNanos()) return;
        toldNanos = nowNanos;
        long missingBytes = driver.session().map(SyncSession::missingBytes).orElse(0L);
        totalBytes = Math.max(totalBytes, missingBytes);
        totalFiles = Math.max(totalFiles, report.wantedFiles());
        long bytes = totalBytes - missingBytes;
        long bytesPerSecond = Math.round(bytes * 1e9 / (nowNanos - startNanos));
        listener.on(new AgentEvent.Progress(
                "transferring",
                bytes,
                totalBytes,
                bytesPerSecond,
                bytesPerSecond == 0 ? null : Long.valueOf(missingBytes / bytesPerSecond),
                List.of(),
                null,
                null,
                totalFiles - report.wantedFiles(),
                totalFiles));
    }
}
