package dev.fileswarm.agent.download.reader;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.gateway.GatewayUsage;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads ranges of any content, whether or not this machine has it. Mounts, the gateway and {@code get -o -} read through it. Thread-safe.
 *
 * <p>A read takes each chunk from the {@link ChunkCache} or from what the agent holds elsewhere. A missing chunk is downloaded into the
 * cache, and reaches the reader only after it is verified. All readers of a content share one download, which fetches only the chunks
 * that they are at or are about to read. A content may therefore be larger than the cache.
 *
 * <p>The caller decides who may read a content, and gives each instance folders of its own. A read blocks while it waits for the swarm. It
 * fails if no data arrives within the {@link Timeouts}, or if the download fails, as on a full disk. The sink may by then have received
 * the first part of the range.
 */
public final class ContentReader implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int MAX_POOLED_BUFFERS = 64;

    /** An eviction sends every connected peer a whole chunk map, so evictions are announced in batches. */
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(2);

    /**
     * How long a reader waits while no data arrives.
     *
     * @param firstByte before it has passed anything on
     * @param stall afterwards
     */
    public record Timeouts(Duration firstByte, Duration stall) {
        public static final Timeouts NONE =
                new Timeouts(Duration.ofNanos(Long.MAX_VALUE), Duration.ofNanos(Long.MAX_VALUE));
    }

    /** Takes the bytes of a range in order. */
    @FunctionalInterface
    public interface Sink {
        /** Consumes the remaining bytes of a buffer, which is reused afterwards. */
        void write(ByteBuffer bytes) throws IOException;
    }

    /** A reader's own source for bytes that the library lacks. */
    @FunctionalInterface
    public interface Fallback {
        Fallback NONE = (_, _) -> false;

        /** Fills the buffer with verified bytes, or returns false. */
        boolean read(ByteBuffer into, long offset) throws IOException;

        /** Whether it can be expected to have a range, which is then not read ahead. */
        default boolean has(ByteSpan span) {
            return false;
        }

        /** Whether the caller has learnt of a better source. A read that waits for the swarm then fails within a second. */
        default boolean hasBetterSource() {
            return false;
        }
    }

    /** Keeps cached chunks from being evicted until it is closed. */
    public interface Retention extends AutoCloseable {
        @Override
        void close();
    }

    /** The parts of an agent that know what it holds and can download the rest. The listener hears of the downloads. */
    public record Swarm(Library library, LocalData.Use localUse, Downloader downloader, AgentListener listener) {}

    private final Swarm swarm;
    private final Timeouts timeouts;
    private final ChunkCache cache;
    private final Fetches fetches;
    private final IncomingFiles incoming;
    private final Queue<ByteBuffer> buffers = new ArrayBlockingQueue<>(MAX_POOLED_BUFFERS);
    private final Timers maintenance;
    private final RangeReader.Counters counters = new RangeReader.Counters(new LongAdder(), new LongAdder());

    /** Opens the cache and starts seeding it. The scratch folder takes chunks until they are verified. */
    public ContentReader(
            Path cacheFolder,
            Path scratchFolder,
            Path incomingFolder,
            long cacheBytes,
            DiskRoom room,
            Timeouts timeouts,
            Swarm swarm)
            throws IOException {
        this.swarm = swarm;
        this.timeouts = timeouts;
        this.cache = ChunkCache.open(cacheFolder, cacheBytes, room, swarm.library());
        this.incoming = IncomingFiles.restore(incomingFolder, cache);
        this.fetches = new Fetches(cache, scratchFolder, swarm);
        this.maintenance = Timers.start("chunk cache");
        maintenance.after(Duration.ZERO, this::maintain);
        maintenance.every(MAINTENANCE_INTERVAL, this::maintain);
    }

    /**
     * Passes a range to the sink, fetching what this agent lacks.
     *
     * @throws AgentException with {@code NO_SOURCE} if no data arrives in time
     */
    public void copy(ScopedContent content, long offset, long lengthBytes, Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (lengthBytes > 0) copy(content, List.of(new ByteSpan(offset, offset + lengthBytes)), sink);
    }

    /** The same for ascending ranges, with read-ahead from one into the next. */
    public void copy(ScopedContent content, List<ByteSpan> spans, Sink sink)
            throws AgentException, IOException, InterruptedException {
        copy(content, spans, Fallback.NONE, sink);
    }

    /** The same with a source that is asked before the swarm. */
    public void copy(ScopedContent content, List<ByteSpan> spans, Fallback fallback, Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (spans.isEmpty()) return;
        ByteBuffer buffer =
                Objects.requireNonNullElseGet(buffers.poll(), () -> ByteBuffer.allocateDirect(BUFFER_BYTES));
        try (ReadWindow window = new ReadWindow(cache, content, spans, fallback, /* isUrgent= */ true)) {
            RangeReader copy = new RangeReader(content, swarm, fallback, fetches, window, timeouts, counters);
            for (ByteSpan span : spans) copy.copy(span, buffer, sink);
        } finally {
            buffers.offer(buffer);
        }
    }

    /** Fetches ascending ranges into the cache, and waits for that. The chunks that readers wait for come first. */
    public void prefetch(ScopedContent content, List<ByteSpan> spans)
            throws AgentException, IOException, InterruptedException {
        if (spans.isEmpty()) return;
        try (ReadWindow window = new ReadWindow(cache, content, spans, Fallback.NONE, /* isUrgent= */ false)) {
            RangeReader fetch = new RangeReader(content, swarm, Fallback.NONE, fetches, window, timeouts, counters);
            for (ByteSpan span : spans) fetch.fetch(span);
        }
    }

    /** Reads ahead for a caller that copies a range piece by piece. Not thread-safe. */
    public final class ReadAhead implements AutoCloseable {
        private final ScopedContent content;
        private final ReadWindow window;

        public ReadAhead(ScopedContent content, ByteSpan span, Fallback fallback) {
            this.content = content;
            this.window = new ReadWindow(cache, content, List.of(span), fallback, /* isUrgent= */ true);
        }

        /** Demands the chunks of a range after its first, and lets go of the earlier ones. It does not wait. */
        public void moveTo(ByteSpan next) throws AgentException {
            if (window.readAhead(content.layout().chunkAt(next.start()), next.end(), heldOf(content)))
                fetches.of(content).wake();
        }

        @Override
        public void close() {
            window.close();
        }
    }

    /** Fills a buffer from the cache alone, and returns whether that has all of those chunks. */
    public boolean readCached(ScopedContent content, ByteBuffer into, long offset) throws IOException {
        long end = offset + into.remaining();
        for (long position = offset; position < end; ) {
            ChunkIndex chunk = content.layout().chunkAt(position);
            long next = Math.min(end, ByteSpan.of(content.layout(), chunk).end());
            try (ChunkCache.Pin pin = cache.pinIfStored(content, chunk).orElse(null)) {
                if (pin == null) return false;
                pin.read(into.slice(into.position() + (int) (position - offset), (int) (next - position)), position);
            } catch (ChunkWithdrawnException damaged) {
                return false;
            }
            position = next;
        }
        return true;
    }

    /** The chunks of a content that the cache has. */
    public ChunkSet cached(ScopedContent content) {
        return cache.stored(content);
    }

    /** Takes over the files that an earlier run has left in a folder. They count towards the cache's size. */
    public CachedFiles openFiles(Path folder) {
        return new CachedFiles(cache, folder);
    }

    /** Ends the running downloads, and returns what has been fetched since the last call. Readers that need more start new ones. */
    public DownloadSummary finishDownloads() throws AgentException, IOException, InterruptedException {
        return fetches.finish();
    }

    /** Whether this agent holds every chunk, in the cache or elsewhere. */
    public boolean holds(ScopedContent content) {
        return swarm.library().held(content).isComplete();
    }

    /** Whether a range can be read without the swarm. */
    public boolean holds(ScopedContent content, ByteSpan span) {
        ChunkSet held = heldOf(content);
        return span.chunks(content.layout()).mapToObj(ChunkIndex::new).allMatch(held::contains);
    }

    private ChunkSet heldOf(ScopedContent content) {
        return new LocalData(content, swarm.library(), swarm.localUse()).held();
    }

    public LocalData.Use localUse() {
        return swarm.localUse();
    }

    public IncomingFiles incoming() {
        return incoming;
    }

    public Timeouts timeouts() {
        return timeouts;
    }

    /** Counts bytes that were read past this reader, and that the agent held. */
    public void countHit(long bytes) {
        counters.hitBytes().add(bytes);
    }

    /** The same for bytes that had to arrive first. */
    public void countMiss(long bytes) {
        counters.missBytes().add(bytes);
    }

    /** Retains the cached chunks of a content, which afterwards count as just used. */
    public Retention retain(ScopedContent content) {
        List<ChunkCache.Pin> pins = cache.stored(content)
                .indexes()
                .mapToObj(chunk -> cache.pinIfStored(content, new ChunkIndex(chunk)))
                .flatMap(Optional::stream)
                .toList();
        return () -> pins.forEach(ChunkCache.Pin::close);
    }

    /** Returns the space that the cache takes, including what is reserved for chunks on their way. */
    public long cacheBytes() {
        return cache.usedBytes();
    }

    /** The size of the cache, or less if its disk lacks room. */
    public long capacityBytes() {
        return cache.capacityBytes();
    }

    public void resize(long cacheBytes) {
        cache.resize(cacheBytes);
    }

    /** Adds the cache's figures to the server's count of requests. */
    public GatewayUsage usage(Map<Integer, Long> requests, Map<String, Long> hubMisses) {
        return new GatewayUsage(
                requests,
                hubMisses,
                counters.hitBytes().sum(),
                counters.missBytes().sum(),
                cache.usedBytes(),
                cache.capacityBytes());
    }

    private void maintain() {
        incoming.discardExpired(Instant.now());
        cache.fitToDisk();
        cache.takeUnannounced().forEach(content -> swarm.library().announce(content.id()));
        cache.recordUses();
    }

    @Override
    public void close() {
        maintenance.close();
        fetches.close();
        cache.stopSeeding();
        maintain();
    }
}
