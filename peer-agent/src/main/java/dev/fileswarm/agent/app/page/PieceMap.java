package dev.fileswarm.agent.app.page;

import dev.fileswarm.protocol.content.ChunkSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The verified chunks of a download, in at most {@link #MAX_CELLS} cells of consecutive chunks.
 *
 * @param cells for each cell, the percentage of its chunks that are held; 0 only for none and 100 only for all
 */
@NullMarked
record PieceMap(int chunks, int held, List<Integer> cells) {
    static final int MAX_CELLS = 240;

    static PieceMap of(ChunkSet held) {
        int chunks = held.chunkCount();
        int count = Math.min(chunks, MAX_CELLS);
        List<Integer> cells = new ArrayList<>(count);
        for (long cell = 0; cell < count; cell++) {
            int first = (int) (cell * chunks / count);
            int end = (int) ((cell + 1) * chunks / count);
            long present = IntStream.range(first, end).filter(held::contains).count();
            cells.add(present == 0 ? 0 : (int) Math.max(1, 100 * present / (end - first)));
        }
        return new PieceMap(chunks, held.size(), cells);
    }
}
