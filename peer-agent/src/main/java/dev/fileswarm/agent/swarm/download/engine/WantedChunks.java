package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** How much of what is wanted is there. */
final class WantedChunks {
    private final ChunkLayout layout;
    private final ChunkSet missing;
    private int wantedChunks;
    private long wantedBytes;
    private long missingBytes;
    private int heldChunks;

    /** The unwanted blocks of each chunk; empty if chunks are wanted whole. */
    private final Map<ChunkIndex, BitSet> skipped = new HashMap<>();

    private long skippedBytes;

    /** @param held all that is there at the beginning, wanted or not */
    WantedChunks(ChunkLayout layout, ChunkSet wanted, ChunkSet held) {
        this.layout = layout;
        this.missing = wanted.copy();
        this.wantedChunks = wanted.size();
        this.wantedBytes = bytesOf(wanted);
        this.missing.removeAll(held);
        this.missingBytes = bytesOf(missing);
        this.heldChunks = held.size();
    }

    /** Those of the wanted chunks that are not held. */
    ChunkSet missing() {
        return missing;
    }

    boolean isMissing(ChunkIndex chunk) {
        return missing.contains(chunk);
    }

    /** The chunk is held; tells whether it was missing. */
    boolean verified(ChunkIndex chunk) {
        if (!isMissing(chunk)) return false;
        missing.remove(chunk);
        missingBytes -= layout.chunkLength(chunk);
        heldChunks++;
        return true;
    }

    /** Wants only these blocks of a chunk. */
    void wantOnly(ChunkIndex chunk, BitSet blocks) {
        BitSet others = (BitSet) blocks.clone();
        others.flip(0, layout.blockCount(chunk));
        skipped.put(chunk, others);
        skippedBytes += layout.lengthOf(chunk, others);
    }

    boolean isSparse() {
        return !skipped.isEmpty();
    }

    BitSet skipped(ChunkIndex chunk) {
        return skipped.getOrDefault(chunk, new BitSet());
    }

    /** Takes the bytes of the begun chunks, among which the picker counts the skipped blocks. */
    long receivedBytes(long begunBytes) {
        return Math.min(wantedBytes(), wantedBytes - missingBytes + begunBytes - skippedBytes);
    }

    /** Changes what is wanted. The chunks that were verified so far keep counting. */
    void replaceMissing(ChunkSet chunks) {
        long bytes = bytesOf(chunks);
        wantedChunks += chunks.size() - missing.size();
        wantedBytes += bytes - missingBytes;
        missingBytes = bytes;
        missing.removeAll(missing.copy());
        missing.addAll(chunks);
    }

    /** Chunks that nobody here knew of were found to be held, wanted or not. */
    void found(ChunkSet held) {
        heldChunks = held.size();
    }

    /** Whether every chunk of the content is there, wanted or not. */
    boolean isWholeContentHeld() {
        return heldChunks == layout.chunkCount();
    }

    int wantedCount() {
        return wantedChunks;
    }

    int verifiedCount() {
        return wantedChunks - missing.size();
    }

    long wantedBytes() {
        return wantedBytes - skippedBytes;
    }

    long verifiedBytes() {
        return isSparse() ? 0 : wantedBytes - missingBytes;
    }

    private long bytesOf(ChunkSet chunks) {
        if (chunks.isComplete()) return layout.sizeBytes();
        return layout.lengthOf(chunks);
    }
}
