package dev.fileswarm.agent.gateway.cache;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The pins of one reader: the chunk that it is at, and its read-ahead, which never passes the end of its range. Not thread-safe. */
final class ReadWindow implements AutoCloseable {
    private static final long MAX_BYTES = 64 << 20;
    private static final long URGENT_BYTES = 4 << 20;

    private final ChunkCache cache;
    private final ScopedContent content;
    private final int lastChunk;
    private final int aheadChunks;
    private final int urgentChunks;
    private final NavigableMap<Integer, ChunkCache.Pin> pins = new TreeMap<>();

    /** The first chunk that has not been considered for read-ahead. */
    private int frontier;

    ReadWindow(ChunkCache cache, ScopedContent content, ChunkIndex last) {
        long chunkBytes = content.layout().maxChunkLength();
        this.cache = cache;
        this.content = content;
        this.lastChunk = last.value();
        this.aheadChunks = Math.clamp(Math.min(MAX_BYTES, cache.capacityBytes() / 4) / chunkBytes, 1, 256);
        this.urgentChunks = Math.clamp(URGENT_BYTES / chunkBytes, 1, 16);
    }

    /**
     * Moves on to a chunk, and returns whether that has added to the demand.
     *
     * @param held the chunks that the agent holds, in the cache or elsewhere; those elsewhere get no pin
     */
    boolean moveTo(ChunkIndex chunk, ChunkSet held) {
        int position = chunk.value();
        while (!pins.isEmpty() && pins.firstKey() < position)
            pins.pollFirstEntry().getValue().close();
        boolean hasDemand = !held.contains(chunk) && !pin(chunk).isStored();
        for (frontier = Math.max(frontier, position + 1);
                frontier <= Math.min(lastChunk, position + aheadChunks);
                frontier++) {
            ChunkIndex ahead = new ChunkIndex(frontier);
            if (held.contains(ahead)) {
                cache.pinIfStoredAndRoom(content, ahead).ifPresent(pin -> pins.put(ahead.value(), pin));
                continue;
            }
            Optional<ChunkCache.Pin> pin = cache.pinIfRoom(content, ahead);
            if (pin.isEmpty()) break;
            pins.put(frontier, pin.get());
            hasDemand = true;
        }
        pins.headMap(position + urgentChunks).values().forEach(ChunkCache.Pin::markUrgent);
        return hasDemand;
    }

    /** Returns the pin of the chunk that the reader is at, which is demanded unless it is stored. */
    ChunkCache.Pin pin(ChunkIndex chunk) {
        ChunkCache.Pin pin = pins.computeIfAbsent(chunk.value(), _ -> cache.pin(content, chunk));
        pin.markUrgent();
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
