package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WindowedOrderTest {
    @Test
    void windows_follow_the_file_and_each_seed_shuffles_them_differently() {
        assertThat(inWindows(1)).doesNotHaveDuplicates().isNotEqualTo(inWindows(2));
        assertThat(inWindows(1)).map(chunk -> chunk / 20).isSorted();
    }

    private static List<Integer> inWindows(long seed) {
        return IntStream.range(0, 310)
                .mapToObj(ChunkOrder.shuffledInWindows(310, seed)::chunkAt)
                .toList();
    }
}
