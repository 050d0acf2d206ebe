package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The order in which chunks of equal rarity are preferred: shuffled by a seed, so that the members of a swarm begin at
 * different chunks and soon have something to give each other, or as they stand in the file.
 */
final class ChunkOrder {
    /** A smaller content is likely to be in the page cache. */
    private static final long MIN_BYTES_FOR_RUNS = 2L << 30;

    private static final long MAX_RUN_BYTES = 32 << 20;

    /** So that the members of a swarm seldom begin at the same run. */
    private static final int MIN_RUNS = 256;

    /** A window has room for the members of a swarm to begin at different chunks. */
    private static final int MIN_WINDOW_CHUNKS = 16;

    private static final int MAX_WINDOWS = 16;

    private final int[] chunkAt;
    private final int[] rankOf;

    private ChunkOrder(int[] chunkAt) {
        this.chunkAt = chunkAt;
        this.rankOf = new int[chunkAt.length];
        for (int rank = 0; rank < chunkAt.length; rank++) rankOf[chunkAt[rank]] = rank;
    }

    static ChunkOrder inFileOrder(int chunkCount) {
        int[] chunks = new int[chunkCount];
        for (int chunk = 0; chunk < chunkCount; chunk++) chunks[chunk] = chunk;
        return new ChunkOrder(chunks);
    }

    static ChunkOrder shuffled(int chunkCount, long seed) {
        int[] chunks = new int[chunkCount];
        Random random = new Random(seed);
        for (int chunk = 0; chunk < chunkCount; chunk++) {
            int other = random.nextInt(chunk + 1);
            chunks[chunk] = chunks[other];
            chunks[other] = chunk;
        }
        return new ChunkOrder(chunks);
    }

    /** Shuffles a large content in runs of adjacent chunks, which disks read and write faster than scattered ones. */
    static ChunkOrder shuffledInRuns(ChunkLayout layout, long seed) {
        int chunkCount = layout.chunkCount();
        if (layout.sizeBytes() < MIN_BYTES_FOR_RUNS) return shuffled(chunkCount, seed);
        int runChunks = (int) Math.max(1, Math.min(MAX_RUN_BYTES / layout.maxChunkLength(), chunkCount / MIN_RUNS));
        int[] runs = shuffled(Math.ceilDiv(chunkCount, runChunks), seed).chunkAt;
        return new ChunkOrder(Arrays.stream(runs)
                .flatMap(run -> IntStream.range(run * runChunks, Math.min(chunkCount, (run + 1) * runChunks)))
                .toArray());
    }

    /** Shuffles the chunks within each of several windows, which stay in the order of the file. */
    static ChunkOrder shuffledInWindows(int chunkCount, long seed) {
        int windowChunks = Math.max(MIN_WINDOW_CHUNKS, Math.ceilDiv(chunkCount, MAX_WINDOWS));
        return new ChunkOrder(Arrays.stream(shuffled(chunkCount, seed).chunkAt)
                .boxed()
                .sorted(Comparator.comparingInt(chunk -> chunk / windowChunks))
                .mapToInt(Integer::intValue)
                .toArray());
    }

    int chunkAt(int rank) {
        return chunkAt[rank];
    }

    int rankOf(int chunk) {
        return rankOf[chunk];
    }
}
