package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkOrderTest {
    private static int[] chunks(ChunkLayout layout, long seed) {
        return IntStream.range(0, layout.chunkCount())
                .map(ChunkOrder.shuffledInRuns(layout, seed)::chunkAt)
                .toArray();
    }

    private static long seeks(int[] chunks) {
        return IntStream.range(1, chunks.length)
                .filter(rank -> chunks[rank] != chunks[rank - 1] + 1)
                .count();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2L << 30, (8L << 30) + 1, 1L << 40})
    void every_chunk_comes_once(long sizeBytes) {
        ChunkLayout layout = ChunkLayout.standard(sizeBytes);

        assertThat(Arrays.stream(chunks(layout, 1)).sorted().toArray())
                .isEqualTo(IntStream.range(0, layout.chunkCount()).toArray());
    }

    @Test
    void a_large_content_is_fetched_in_runs_whose_order_depends_on_the_seed() {
        ChunkLayout layout = ChunkLayout.standard(8L << 30);

        assertThat(seeks(chunks(layout, 1))).isBetween(240L, 255L);
        assertThat(chunks(layout, 1)).isNotEqualTo(chunks(layout, 2));
    }

    @Test
    void a_small_content_is_shuffled_chunk_by_chunk() {
        assertThat(seeks(chunks(ChunkLayout.standard(1L << 30), 1))).isGreaterThan(4_000);
    }
}
