package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.cuts.Span;
import dev.fileswarm.agent.content.tree.cuts.SpanReader;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second pass of a scan: reads each changed segment once, on all cores, and feeds the {@link ScanOutputs}.
 *
 * <p>A span of a large file must be cut in order. A thread therefore takes a span, reads and cuts one window, and puts the span back
 * before it hashes and writes that window. A thread that finds no span waiting starts the next one.
 */
final class BodyHashing {
    private static final Logger log = LoggerFactory.getLogger(BodyHashing.class);

    private final SourceFiles files;
    private final ScanOutputs outputs;
    private final @Nullable PreviousScan previous;
    private final ProgressCounter progress;
    private final AtomicLong bytesRead = new AtomicLong();
    private final Turns<LargeFileScan.OpenSpan> spans = new Turns<>();

    /** What a failed scan has to close. */
    private final Set<Closeable> openFiles = ConcurrentHashMap.newKeySet();

    // Used by one thread at a time.
    private final Iterator<Segment> segments;
    private final Queue<PendingSpan> pendingSpans = new ArrayDeque<>();

    private record PendingSpan(LargeFileScan scan, Span span) {}

    private interface Task {
        void run(SegmentHasher hasher, ByteBuffer buffer) throws IOException;
    }

    BodyHashing(
            TreeIndex draft,
            SourceFiles files,
            ScanOutputs outputs,
            @Nullable PreviousScan previous,
            HashProgress listener) {
        this.files = files;
        this.outputs = outputs;
        this.previous = previous;
        this.progress = new ProgressCounter(draft.totalFileBytes(), listener);
        this.segments = draft.segments().iterator();
    }

    /** Returns the number of bytes read. Progress also counts the bytes that are reused. */
    long run() throws IOException, InterruptedException {
        try (Arena buffers = Arena.ofShared();
                Closeable _ = this::closeOpenFiles) {
            ParallelTasks.<Task>run("scan", this::nextTask, () -> {
                SegmentHasher hasher = new SegmentHasher(files, outputs.blockHashes(), outputs.fileRoots());
                ByteBuffer buffer = buffers.allocate(SpanReader.WINDOW_BYTES).asByteBuffer();
                return task -> task.run(hasher, buffer);
            });
        }
        return bytesRead.get();
    }

    private @Nullable Task nextTask() throws IOException {
        boolean isAllStarted = pendingSpans.isEmpty() && !segments.hasNext();
        LargeFileScan.OpenSpan waiting = isAllStarted ? spans.await() : spans.poll();
        if (waiting != null) return (hasher, buffer) -> readWindow(waiting, hasher, buffer);
        if (isAllStarted) return null;
        return pendingSpans.isEmpty() ? startSegment(segments.next()) : startSpan();
    }

    private Task startSegment(Segment segment) throws IOException {
        PreviousScan cache = previous;
        if (cache != null) {
            Optional<Segment> earlier = cache.findUnchanged(segment, files);
            if (earlier.isPresent() && tryCarryOver(earlier.get(), segment))
                return (hasher, _) -> reuse(cache, earlier.get(), segment, hasher);
        }
        BlockHasher.expect(segment.fileBytes());
        if (!segment.files().getFirst().isLarge()) return (hasher, _) -> readPack(segment, hasher);
        LargeFileScan scan = new LargeFileScan(segment, files, outputs);
        openFiles.add(scan);
        for (Span span : Span.allOf(segment.fileBytes())) pendingSpans.add(new PendingSpan(scan, span));
        return startSpan();
    }

    private Task startSpan() throws IOException {
        PendingSpan next = pendingSpans.remove();
        LargeFileScan.OpenSpan span = next.scan().open(next.span());
        openFiles.add(span.source());
        spans.addTaken();
        return (hasher, buffer) -> readWindow(span, hasher, buffer);
    }

    private void readWindow(LargeFileScan.OpenSpan span, SegmentHasher hasher, ByteBuffer buffer) throws IOException {
        SpanReader.Window window;
        boolean hasMore = false;
        try {
            window = span.reader().next(buffer);
            hasMore = span.reader().hasNext();
        } finally {
            if (hasMore) spans.putBack(span);
            else spans.dropTaken();
        }
        if (!hasMore) {
            openFiles.remove(span.source());
            span.source().close();
        }
        // The start of the file is in the page cache now.
        if (window.offset() == 0) outputs.secrets().read(span.scan().file());
        if (span.scan().add(window, buffer, hasher)) openFiles.remove(span.scan());
        countRead(window.lengthBytes());
    }

    private void readPack(Segment pack, SegmentHasher hasher) throws IOException {
        List<Digest> roots = hasher.hashPack(pack, outputs.secrets());
        if (outputs.snapshot() != null) outputs.snapshot().addPack(pack, roots);
        countRead(pack.fileBytes());
    }

    /** Returns whether an unchanged segment need not be read. If so, a large file is now in the cut list and the snapshot. */
    private boolean tryCarryOver(Segment earlier, Segment segment) throws IOException {
        TreeEntry.File before = earlier.files().getFirst();
        TreeEntry.File file = segment.files().getFirst();
        if (!file.isLarge()) return earlier.paddingBytes() == segment.paddingBytes();
        return (outputs.cuts() == null || outputs.cuts().tryReuse(before, file))
                && (outputs.snapshot() == null
                        || outputs.snapshot()
                                .tryAddUnread(file, before.content().root()));
    }

    private void reuse(PreviousScan cache, Segment earlier, Segment segment, SegmentHasher hasher) throws IOException {
        outputs.blockHashes()
                .copyFrom(cache.blockHashes(), earlier.firstBlock(), segment.firstBlock(), segment.blockCount());
        List<Digest> roots =
                earlier.files().stream().map(file -> file.content().root()).toList();
        hasher.storeRoots(segment, roots);
        for (int at = 0; at < roots.size(); at++) {
            if (cache.isKeyless(earlier.files().get(at)))
                outputs.secrets().skip(segment.files().get(at).number());
        }
        if (outputs.snapshot() != null && !segment.files().getFirst().isLarge())
            outputs.snapshot().addPack(segment, roots);
        // A large file that has become the last segment, or ceased to be, differs in the padding of its last block.
        if (earlier.paddingBytes() != segment.paddingBytes()) {
            byte[] tail = hasher.readTail(segment);
            hasher.hashTail(segment, tail);
            bytesRead.addAndGet(tail.length);
        }
        progress.add(segment.fileBytes());
    }

    private void countRead(long bytes) {
        bytesRead.addAndGet(bytes);
        progress.add(bytes);
    }

    private void closeOpenFiles() {
        for (Closeable file : openFiles) {
            try {
                file.close();
            } catch (IOException e) {
                log.debug("Cannot close a file of a failed scan: {}", e.toString());
            }
        }
    }
}
