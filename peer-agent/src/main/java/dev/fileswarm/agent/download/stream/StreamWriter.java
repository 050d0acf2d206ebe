package dev.fileswarm.agent.download.stream;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.transfer.FetchReports;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes ranges of a content to an output, once. Another thread writes, so a full pipe holds up neither progress nor cancellation. */
@NullMarked
final class StreamWriter {
    private static final long PROGRESS_MILLIS = 250;
    private static final int PIECE_BYTES = 256 << 10;

    /** A version, and the index of all of it. */
    record Version(TreeDownload download, TreeIndex whole) {}

    private final FetchRequest request;
    private final List<ByteSpan> spans;

    /** Null unless the spans are those of a version. */
    private final @Nullable Version version;

    private final OutputStream out;
    private final long totalBytes;
    private final long startNanos = System.nanoTime();
    private final byte[] piece = new byte[PIECE_BYTES];
    private final AtomicLong writtenBytes = new AtomicLong();
    private final Queue<AgentEvent> notes = new ConcurrentLinkedQueue<>();
    private volatile AgentEvent.@Nullable Progress download;
    private volatile boolean isWriting;
    private volatile int lastByte;

    StreamWriter(FetchRequest request, List<ByteSpan> spans, @Nullable Version version, OutputStream out) {
        this.request = request;
        this.spans = spans;
        this.version = version;
        this.out = out;
        this.totalBytes = spans.stream().mapToLong(ByteSpan::lengthBytes).sum();
    }

    /** Calls the listener on this thread. */
    FetchReport run(StreamReaders readers, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        try (StreamReaders.Lease lease = readers.lease(request, this::onDownloadEvent)) {
            CountDownLatch ended = new CountDownLatch(1);
            FetchHandle<DownloadSummary> copy = FetchHandle.start(request.fileName(), _ -> {}, _ -> {
                try {
                    return copy(lease.reader());
                } finally {
                    ended.countDown();
                }
            });
            try {
                while (!ended.await(PROGRESS_MILLIS, TimeUnit.MILLISECONDS)) {
                    relayNotes(listener);
                    listener.on(progress());
                }
                relayNotes(listener);
                FetchReport report = report(copy.await());
                listener.on(new AgentEvent.Progress("done", totalBytes, totalBytes, 0, null, List.of(), null));
                return report;
            } finally {
                copy.cancel();
            }
        }
    }

    private DownloadSummary copy(TreeReader reader) throws AgentException, IOException, InterruptedException {
        try {
            if (version == null) reader.contents().copy(request.scopedContent(), spans, this::write);
            else reader.open(version.download(), version.whole()).copy(spans, ContentReader.Fallback.NONE, this::write);
            isWriting = true;
            out.flush();
        } catch (IOException e) {
            if (!isWriting || e instanceof InvalidIndexException) throw e;
            throw ErrorCode.OUTPUT_CLOSED.exception(
                    "the output was closed before all was written: " + e.getMessage(), "");
        }
        return reader.finishDownloads();
    }

    private void write(ByteBuffer bytes) throws IOException {
        isWriting = true;
        while (bytes.hasRemaining()) {
            int length = Math.min(piece.length, bytes.remaining());
            bytes.get(piece, 0, length);
            out.write(piece, 0, length);
            lastByte = Byte.toUnsignedInt(piece[length - 1]);
            writtenBytes.addAndGet(length);
        }
        isWriting = false;
    }

    private void onDownloadEvent(AgentEvent event) {
        if (event instanceof AgentEvent.Progress progress) download = progress;
        else notes.add(event);
    }

    private void relayNotes(AgentListener listener) {
        for (AgentEvent note = notes.poll(); note != null; note = notes.poll()) listener.on(note);
    }

    /** Counts what has been written. The sources and obstacles are those of the download. */
    private AgentEvent.Progress progress() {
        AgentEvent.Progress last = download;
        long bytes = writtenBytes.get();
        if (last == null) return new AgentEvent.Progress("transferring", bytes, totalBytes, 0, null, List.of(), null);
        if (last.waitingFor() != null && !isWriting) {
            return new AgentEvent.Progress(last.state(), bytes, totalBytes, 0, null, last.peers(), last.waitingFor())
                    .withObstacle(last.obstacle());
        }
        long rate = last.bytesPerSecond();
        Long secondsLeft = rate == 0 ? null : Math.ceilDiv(totalBytes - bytes, rate);
        return new AgentEvent.Progress("transferring", bytes, totalBytes, rate, secondsLeft, last.peers(), null);
    }

    private FetchReport report(DownloadSummary fetched) {
        ContentId content = request.contentId();
        boolean isChange = version != null && version.download().id().isChange();
        ChunkSet chunks = isChange ? ChunkSet.all(content.chunkCount()) : ChunkSet.none(content.chunkCount());
        if (!isChange)
            spans.forEach(span ->
                    span.chunks(content.layout()).mapToObj(ChunkIndex::new).forEach(chunks::add));
        boolean hasLastByte = !spans.isEmpty() && spans.getLast().end() == content.sizeBytes();
        return FetchReports.of(
                content,
                Path.of("-"),
                chunks,
                hasLastByte ? lastByte : null,
                totalBytes,
                fetched,
                Duration.ofNanos(System.nanoTime() - startNanos));
    }
}
