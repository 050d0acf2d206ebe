package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.staging.StagedById;
import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.WantedFile;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Fills a staged tree file by file, for a version that has no body. Other threads fetch. The calling thread reports their progress, and
 * stops them while the job is paused.
 */
@NullMarked
final class FilesTransfer {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);

    /** The next large file begins while another ends. */
    private static final int LARGE_FILES_AT_ONCE = 3;

    private final PartFile part;
    private final StagedById staged;
    private final FileFetch fetch;
    private final JobControl job;
    private final long totalBytes;
    private final long startNanos = System.nanoTime();
    private long recordedBytes;

    /** Takes the size of all files that the tree is to write. */
    FilesTransfer(PartFile part, StagedById staged, FileFetch fetch, JobControl job, long totalBytes) {
        this.part = part;
        this.staged = staged;
        this.fetch = fetch;
        this.job = job;
        this.totalBytes = totalBytes;
    }

    /** Copies the files that this machine has whole, on every core. */
    void copyLocally(LocalBytes local, HashProgress listener) throws IOException, InterruptedException {
        ProgressCounter progress = new ProgressCounter(totalBytes - staged.arrivedBytes(), listener);
        ParallelTasks.run("reuse", staged.missing().iterator(), () -> file -> {
            if (staged.copy(file, local)) progress.add(file.sizeBytes());
        });
    }

    /**
     * Fetches the missing files, or only about this share of all.
     *
     * @param similar the files of this machine that may have parts of a large file
     */
    DownloadSummary run(@Nullable Integer percent, Function<TreeEntry.File, List<Path>> similar, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        int endNumber = percent == null ? Integer.MAX_VALUE : endOfShare(percent);
        Supplier<Stream<TreeEntry.File>> wanted = () -> staged.missing().takeWhile(file -> file.number() < endNumber);
        while (!runUntilPaused(wanted, similar, listener)) {
            while (job.isPaused()) {
                report(DownloadStatus.PAUSED, listener);
                Thread.sleep(PROGRESS_INTERVAL);
            }
        }
        report("transferring", listener);
        return fetch.summary().lasting(Duration.ofNanos(System.nanoTime() - startNanos));
    }

    /** The number of the first file beyond a share, which never has the last file. */
    private int endOfShare(int percent) {
        long bytes = staged.arrivedBytes();
        int number = 0;
        for (Iterator<TreeEntry.File> rest = staged.missing().iterator(); rest.hasNext(); ) {
            TreeEntry.File file = rest.next();
            number = file.number();
            if (bytes * 100 >= totalBytes * percent) break;
            bytes += file.sizeBytes();
        }
        return number;
    }

    /** Returns whether all files have arrived. */
    private boolean runUntilPaused(
            Supplier<Stream<TreeEntry.File>> wanted,
            Function<TreeEntry.File, List<Path>> similar,
            AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Queue<TreeEntry.File> large = wanted.get()
                .filter(file -> !FileFetch.isSmall(file.content()))
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        BlockingQueue<Integer> ended = new LinkedBlockingQueue<>();
        List<FetchHandle<Boolean>> workers = new ArrayList<>();
        try {
            for (int count = 1 + Math.min(LARGE_FILES_AT_ONCE, large.size()); workers.size() < count; ) {
                int number = workers.size();
                workers.add(FetchHandle.start("files", _ -> {}, _ -> {
                    try {
                        if (number == 0)
                            fetch.fetch(() -> wanted.get()
                                    .filter(file -> FileFetch.isSmall(file.content()))
                                    .map(Staged::new));
                        else fetchLarge(large, similar);
                        return true;
                    } finally {
                        ended.add(number);
                    }
                }));
            }
            for (int running = workers.size(); running > 0; ) {
                Integer number = ended.poll(PROGRESS_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                if (number != null && workers.get(number).await()) running--;
                else if (job.isPaused()) return false;
                else report(fetch.waitingFor().isPresent() ? "waiting" : "transferring", listener);
            }
            return true;
        } finally {
            workers.forEach(FetchHandle::cancel);
            workers.forEach(FetchHandle::awaitEnd);
        }
    }

    private void fetchLarge(Queue<TreeEntry.File> files, Function<TreeEntry.File, List<Path>> similar)
            throws AgentException, IOException, InterruptedException {
        while (true) {
            TreeEntry.File file = files.poll();
            if (file == null) return;
            fetch.fetchLarge(
                    file.content(), staged.downloadPathOf(file), similar.apply(file), path -> staged.take(file, path));
        }
    }

    private void report(String state, AgentListener listener) throws IOException {
        job.requireWanted();
        List<AgentEvent.Progress> underWay = fetch.underWay();
        DownloadSummary summary = fetch.summary();
        long ofLargeFiles = fetch.bytesUnderWay();
        long bytes = Math.min(totalBytes, staged.arrivedBytes() + ofLargeFiles);
        double seconds = Math.max(1, System.nanoTime() - startNanos) / 1e9;
        long rate = (long) ((summary.receivedBytes() + ofLargeFiles) / seconds);
        Map<String, Long> byPeer = new TreeMap<>();
        summary.peers().forEach(peer -> byPeer.merge(peer.peer().value(), peer.bytes(), Long::sum));
        underWay.forEach(file -> file.peers().forEach(peer -> byPeer.merge(peer.peer(), peer.bytes(), Long::sum)));
        AgentEvent.Progress progress = new AgentEvent.Progress(
                state,
                bytes,
                totalBytes,
                rate,
                rate == 0 ? null : Math.ceilDiv(totalBytes - bytes, rate),
                byPeer.entrySet().stream()
                        .map(peer -> new PeerShare(peer.getKey(), peer.getValue(), (long) (peer.getValue() / seconds)))
                        .toList(),
                fetch.waitingFor().orElse(null));
        if (bytes > recordedBytes) {
            part.recordBytesByFile(bytes);
            recordedBytes = bytes;
            job.dataArrived();
        }
        job.progressed(progress);
        listener.on(progress);
    }

    private final class Staged implements WantedFile {
        private final TreeEntry.File file;

        Staged(TreeEntry.File file) {
            this.file = file;
        }

        @Override
        public ContentId id() {
            return file.content();
        }

        @Override
        public Writer open() throws IOException {
            SteadyFile opened = staged.open(file);
            return new Writer() {
                @Override
                public void write(ByteBuffer bytes, long offset) throws IOException {
                    opened.write(bytes, offset);
                }

                @Override
                public void close() throws IOException {
                    opened.close();
                }
            };
        }

        @Override
        public void arrived() throws IOException {
            staged.arrived(file);
        }
    }
}
