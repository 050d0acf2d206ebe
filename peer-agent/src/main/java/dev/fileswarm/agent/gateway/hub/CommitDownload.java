package dev.fileswarm.agent.gateway.hub;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Fills an import's folder with files of one commit, several at a time. */
final class CommitDownload {
    private static final int PARALLEL_FILES = 4;
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final HubClient hub;
    private final Provenance provenance;
    private final List<HubFile> files;
    private final ImportListener listener;
    private final long totalBytes;

    @GuardedBy("this")
    private long doneBytes;

    @GuardedBy("this")
    private long nextReportNanos = System.nanoTime();

    CommitDownload(HubClient hub, Provenance provenance, List<HubFile> files, ImportListener listener) {
        this.hub = hub;
        this.provenance = provenance;
        this.files = files;
        this.listener = listener;
        this.totalBytes = files.stream().mapToLong(HubFile::size).sum();
    }

    /**
     * Returns the number of bytes received from the hub. The first failure stops all downloads.
     *
     * @param snapshots earlier imports, whose unchanged files are copied instead
     */
    long into(ImportFolder folder, List<Path> snapshots) throws AgentException, IOException, InterruptedException {
        folder.prepare(files);
        try (ExecutorService pool = Executors.newFixedThreadPool(
                PARALLEL_FILES, Thread.ofVirtual().name("import-", 0).factory())) {
            CompletionService<Long> downloads = new ExecutorCompletionService<>(pool);
            for (HubFile file : files) {
                var _ = downloads.submit(() -> download(file, folder, snapshots)); // taken below
            }
            try {
                long receivedBytes = 0;
                for (int i = 0; i < files.size(); i++)
                    receivedBytes += downloads.take().get();
                return receivedBytes;
            } catch (ExecutionException e) {
                if (e.getCause() instanceof AgentException failure) throw failure;
                if (e.getCause() instanceof IOException failure) throw failure;
                throw new IllegalStateException(e);
            } finally {
                pool.shutdownNow();
            }
        }
    }

    private long download(HubFile file, ImportFolder folder, List<Path> snapshots)
            throws AgentException, IOException, InterruptedException {
        folder.reuse(file, snapshots);
        Path target = folder.path().resolve(file.path());
        return hub.download(provenance.repository(), provenance.commit(), file, target, this::advance);
    }

    private synchronized void advance(long bytes) {
        doneBytes += bytes;
        long nowNanos = System.nanoTime();
        if (nowNanos - nextReportNanos < 0) return;
        nextReportNanos = nowNanos + REPORT_INTERVAL_NANOS;
        listener.downloading(doneBytes, totalBytes);
    }
}
