package dev.fileswarm.agent.download.reader;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Copies ranges of a content to a sink, waiting for each chunk until it is verified. Not thread-safe. */
final class RangeReader {
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Counts bytes by whether the agent held them when their copy began. */
    record Counters(LongAdder hitBytes, LongAdder missBytes) {}

    private final ScopedContent content;
    private final ChunkLayout layout;
    private final Library library;
    private final LocalData local;
    private final ContentReader.Fallback fallback;
    private final ChunkSet heldAtStart;
    private final Fetches fetches;
    private final ReadWindow window;
    private final ContentReader.Timeouts timeouts;
    private final Counters counters;
    private boolean hasSent;

    RangeReader(
            ScopedContent content,
            ContentReader.Swarm swarm,
            ContentReader.Fallback fallback,
            Fetches fetches,
            ReadWindow window,
            ContentReader.Timeouts timeouts,
            Counters counters) {
        this.content = content;
        this.layout = content.layout();
        this.library = swarm.library();
        this.local = new LocalData(content, library, swarm.localUse());
        this.fallback = fallback;
        this.heldAtStart = local.held();
        this.fetches = fetches;
        this.window = window;
        this.timeouts = timeouts;
        this.counters = counters;
    }

    /** Copies the next range through a buffer of at least one block. */
    void copy(ByteSpan span, ByteBuffer buffer, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        long position = span.start();
        while (position < span.end()) {
            if (Thread.interrupted()) throw new InterruptedException("reading " + content);
            ChunkIndex chunk = layout.chunkAt(position);
            long endInChunk = Math.min(span.end(), ByteSpan.of(layout, chunk).end());
            ChunkSet held = local.held();
            if (!held.contains(chunk)) position = copyFromFiles(position, endInChunk, buffer, sink);
            if (position < endInChunk && window.moveTo(chunk, held))
                fetches.of(content).wake();
            while (position < endInChunk) position = copyRun(position, endInChunk, buffer, sink);
        }
    }

    /** Waits until the agent holds each chunk of the next range. */
    void fetch(ByteSpan span) throws AgentException, IOException, InterruptedException {
        ByteBuffer block = ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES);
        for (int number : span.chunks(layout).toArray()) {
            if (Thread.interrupted()) throw new InterruptedException("fetching " + content);
            ChunkIndex chunk = new ChunkIndex(number);
            ChunkSet held = local.held();
            if (window.moveTo(chunk, held)) fetches.of(content).wake();
            if (!held.contains(chunk)) awaitAndRead(new BlockRun(chunk, 0, 1), block);
        }
    }

    /** Copies some bytes of one chunk, and returns the position after them. */
    private long copyRun(long start, long end, ByteBuffer buffer, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        BlockRun run = runAt(layout.chunkAt(start), start, end, buffer.capacity());
        if (!tryRead(run, buffer)) {
            long copied = copyFromFiles(
                    start, end, buffer, sink); // the chunk may just have been lost to a neighbour's change
            if (copied > start) return copied;
            awaitAndRead(run, buffer);
        }
        long runStart = layout.offsetOf(run);
        long next = Math.min(end, runStart + layout.lengthOf(run));
        (heldAtStart.contains(run.chunk()) ? counters.hitBytes() : counters.missBytes()).add(next - start);
        sink.write(buffer.limit((int) (next - runStart)).position((int) (start - runStart)));
        hasSent = true;
        return next;
    }

    /** Copies as far as this machine has the files, and returns the position after that. */
    private long copyFromFiles(long start, long end, ByteBuffer buffer, ContentReader.Sink sink) throws IOException {
        long position = start;
        while (position < end) {
            int length = (int) Math.min(buffer.capacity(), end - position);
            buffer.clear().limit(length);
            if (!local.readFiles(buffer, position) && !fallback.read(buffer.slice(), position)) break;
            counters.hitBytes().add(length);
            sink.write(buffer);
            hasSent = true;
            position += length;
        }
        return position;
    }

    private BlockRun runAt(ChunkIndex chunk, long position, long end, int maxBytes) {
        long chunkOffset = layout.chunkOffset(chunk);
        int first = (int) ((position - chunkOffset) / ChunkLayout.BLOCK_BYTES);
        int endBlock = (int) Math.ceilDiv(end - chunkOffset, ChunkLayout.BLOCK_BYTES);
        return new BlockRun(chunk, first, Math.min(endBlock - first, maxBytes / ChunkLayout.BLOCK_BYTES));
    }

    /** Reads from the cache, else from an offered file, a tree or a running download. Returns false if none has the chunk. */
    private boolean tryRead(BlockRun run, ByteBuffer buffer) throws IOException {
        buffer.clear().limit((int) layout.lengthOf(run));
        Optional<ChunkCache.Pin> cached = window.pinIfStored(run.chunk());
        if (cached.isEmpty()) return local.read(run, buffer);
        try {
            cached.get().read(buffer, layout.offsetOf(run));
            return true;
        } catch (ChunkWithdrawnException damaged) {
            return false;
        }
    }

    /** Fails once no data of the content has arrived for the timeout, whichever download it is for. */
    private void awaitAndRead(BlockRun run, ByteBuffer buffer)
            throws AgentException, IOException, InterruptedException {
        long timeoutNanos = (hasSent ? timeouts.stall() : timeouts.firstByte()).toNanos();
        long gainedNanos = System.nanoTime();
        int heldChunks = library.held(content).size();
        window.pin(run.chunk());
        Semaphore changes = new Semaphore(0);
        try (Library.Registration _ = library.watch(content.id(), changes::release)) {
            while (!tryRead(run, buffer)) {
                Fetch fetch = fetches.of(content);
                fetch.wake();
                long idleNanos = Math.min(System.nanoTime() - gainedNanos, fetch.idleNanos());
                if (idleNanos >= timeoutNanos || fallback.hasBetterSource()) throw noSource(fetch);
                if (changes.tryAcquire(Math.min(timeoutNanos - idleNanos, MAX_WAIT_NANOS), TimeUnit.NANOSECONDS))
                    changes.drainPermits();
                if (tryRead(run, buffer)) return;
                fetch.requireNoFailure();
                int heldBefore = heldChunks;
                heldChunks = library.held(content).size();
                if (heldChunks > heldBefore) gainedNanos = System.nanoTime();
            }
        }
    }

    private static AgentException noSource(Fetch fetch) {
        String reason = fetch.reasonForWaiting().orElse("the sources are busy or silent");
        return ErrorCode.NO_SOURCE.exception(
                "the data is not available: " + reason, "repeat the request when a peer that holds it is online");
    }
}
