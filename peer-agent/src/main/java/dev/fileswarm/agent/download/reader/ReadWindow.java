package dev.fileswarm.agent.download.reader;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The pins of one reader: the chunk that it is at, and its read-ahead, which stays within its ranges. Not thread-safe. */
final class ReadWindow implements AutoCloseable {
    private static final long MAX_BYTES = 64 << 20;
    private static final long URGENT_BYTES = 4 << 20;

    private final ChunkCache cache;
    private final ScopedContent content;

    /** The chunks that will be read, in ascending order. */
    private final int[] chunks;

    private final ByteSpan hull;
    private final ContentReader.Fallback fallback;
    private final int aheadChunks;
    private final int urgentChunks;
    private final NavigableMap<Integer, ChunkCache.Pin> pins = new TreeMap<>();

    /** The position in {@code chunks} of the first that has not been considered for read-ahead. */
    private int frontier;

    /** @param isUrgent false if no reader waits for the chunks, which then come after all that one does wait for */
    ReadWindow(
            ChunkCache cache,
            ScopedContent content,
            List<ByteSpan> spans,
            ContentReader.Fallback fallback,
            boolean isUrgent) {
        long chunkBytes = content.layout().maxChunkLength();
        this.cache = cache;
        this.content = content;
        this.chunks = spans.stream()
                .flatMapToInt(span -> span.chunks(content.layout()))
                .distinct()
                .toArray();
        this.hull = new ByteSpan(spans.getFirst().start(), spans.getLast().end());
        this.fallback = fallback;
        this.aheadChunks = Math.clamp(Math.min(MAX_BYTES, cache.capacityBytes() / 4) / chunkBytes, 1, 256);
        this.urgentChunks = isUrgent ? Math.clamp(URGENT_BYTES / chunkBytes, 1, 16) : 0;
    }

    /**
     * Moves on to a chunk, and returns whether that has added to the demand.
     *
     * @param held the chunks that the agent holds, in the cache or elsewhere; those elsewhere get no pin
     */
    boolean moveTo(ChunkIndex chunk, ChunkSet held) {
        int position = Arrays.binarySearch(chunks, chunk.value());
        releaseBefore(chunk);
        // What was held elsewhere is gone, so the read-ahead cannot count on that source either.
        if (!held.contains(chunk) && !pins.containsKey(chunk.value())) frontier = position;
        boolean hasDemand = !held.contains(chunk) && !pin(chunk).isStored();
        return readAhead(chunk, Long.MAX_VALUE, held) || hasDemand;
    }

    private void releaseBefore(ChunkIndex chunk) {
        while (!pins.isEmpty() && pins.firstKey() < chunk.value())
            pins.pollFirstEntry().getValue().close();
    }

    /** The same for the chunks after this one alone, as far as they begin before an offset. */
    boolean readAhead(ChunkIndex chunk, long end, ChunkSet held) {
        int position = Arrays.binarySearch(chunks, chunk.value());
        releaseBefore(chunk);
        boolean hasDemand = false;
        for (frontier = Math.max(frontier, position + 1);
                frontier <= Math.min(chunks.length - 1, position + aheadChunks);
                frontier++) {
            ChunkIndex ahead = new ChunkIndex(chunks[frontier]);
            ByteSpan span = ByteSpan.of(content.layout(), ahead);
            if (span.start() >= end) break;
            if (pins.containsKey(ahead.value())) continue;
            if (held.contains(ahead)) {
                cache.pinIfStoredAndRoom(content, ahead).ifPresent(pin -> pins.put(ahead.value(), pin));
                continue;
            }
            if (fallback.has(new ByteSpan(Math.max(span.start(), hull.start()), Math.min(span.end(), hull.end()))))
                continue;
            Optional<ChunkCache.Pin> pin = cache.pinIfRoom(content, ahead);
            if (pin.isEmpty()) break;
            pins.put(ahead.value(), pin.get());
            hasDemand = true;
        }
        if (urgentChunks > 0)
            pins.headMap(chunks[Math.min(chunks.length, position + urgentChunks) - 1], true)
                    .values()
                    .forEach(ChunkCache.Pin::markUrgent);
        return hasDemand;
    }

    /** Returns the pin of the chunk that the reader is at, which is demanded unless it is stored. */
    ChunkCache.Pin pin(ChunkIndex chunk) {
        ChunkCache.Pin pin = pins.computeIfAbsent(chunk.value(), _ -> cache.pin(content, chunk));
        if (urgentChunks > 0) pin.markUrgent();
        return pin;
    }

    /** Returns the pin of the chunk that the reader is at, if the cache has the chunk. */
    Optional<ChunkCache.Pin> pinIfStored(ChunkIndex chunk) {
        ChunkCache.Pin pin = pins.computeIfAbsent(
                chunk.value(), _ -> cache.pinIfStored(content, chunk).orElse(null));
        return Optional.ofNullable(pin).filter(ChunkCache.Pin::isStored);
    }

    @Override
    public void close() {
        pins.values().forEach(ChunkCache.Pin::close);
        pins.clear();
    }
}
