package dev.fileswarm.agent.gateway.cache;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.peer.transfer.FileChangedException;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies one range of a content to a sink, waiting for each chunk until it is verified. Not thread-safe. */
final class RangeCopy {
    private static final Logger log = LoggerFactory.getLogger(RangeCopy.class);

    /** Counts bytes by whether the agent held them when their copy began. */
    record Counters(LongAdder hitBytes, LongAdder missBytes) {}

    private final ScopedContent content;
    private final ChunkLayout layout;
    private final Library library;
    private final Fetches fetches;
    private final ReadWindow window;
    private final ContentReader.Timeouts timeouts;
    private final Counters counters;
    private boolean hasSent;

    RangeCopy(
            ScopedContent content,
            Library library,
            Fetches fetches,
            ReadWindow window,
            ContentReader.Timeouts timeouts,
            Counters counters) {
        this.content = content;
        this.layout = content.layout();
        this.library = library;
        this.fetches = fetches;
        this.window = window;
        this.timeouts = timeouts;
        this.counters = counters;
    }

    /** Copies the bytes from {@code start} up to {@code end} through a buffer of at least one block. */
    void copy(long start, long end, ByteBuffer buffer, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        ChunkSet heldAtStart = library.held(content).copy();
        long position = start;
        while (position < end) {
            ChunkIndex chunk = layout.chunkAt(position);
            if (window.moveTo(chunk, library.held(content))) fetches.of(content).wake();
            long endInChunk = Math.min(end, layout.chunkOffset(chunk) + layout.chunkLength(chunk));
            LongAdder counter = heldAtStart.contains(chunk) ? counters.hitBytes() : counters.missBytes();
            while (position < endInChunk) {
                BlockRun run = runAt(chunk, position, endInChunk, buffer.capacity());
                long runStart = layout.offsetOf(run);
                long next = Math.min(endInChunk, runStart + layout.lengthOf(run));
                if (!tryRead(run, buffer)) awaitAndRead(run, buffer);
                counter.add(next - position);
                sink.write(buffer.limit((int) (next - runStart)).position((int) (position - runStart)));
                hasSent = true;
                position = next;
            }
        }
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
        try {
            Optional<ChunkCache.Pin> cached = window.pinIfStored(run.chunk());
            if (cached.isPresent()) {
                cached.get().read(buffer, layout.offsetOf(run));
                return true;
            }
            Optional<ContentSource> local = library.find(content.id(), content.scope())
                    .filter(source -> source.held().contains(run.chunk()));
            if (local.isPresent()) local.get().read(run, buffer);
            return local.isPresent();
        } catch (ChunkWithdrawnException | FileChangedException | FileInDoubtException | StoreException e) {
            log.debug("chunk {} of {} cannot be read locally: {}", run.chunk(), content, e.getMessage());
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
                if (idleNanos >= timeoutNanos) throw noSource(fetch);
                if (changes.tryAcquire(timeoutNanos - idleNanos, TimeUnit.NANOSECONDS)) changes.drainPermits();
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
