package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import org.junit.jupiter.api.Test;

class PieceMapTest {
    @Test
    void a_cell_is_empty_or_full_only_if_all_its_chunks_are() {
        int perCell = 1_000;
        ChunkSet held = ChunkSet.none(PieceMap.MAX_CELLS * perCell);
        for (int chunk = 0; chunk < 2 * perCell - 1; chunk++) held.add(new ChunkIndex(chunk));
        held.add(new ChunkIndex(2 * perCell));

        assertThat(PieceMap.of(held).cells()).hasSize(PieceMap.MAX_CELLS).startsWith(100, 99, 1, 0);
    }

    @Test
    void an_empty_content_has_no_cells() {
        assertThat(PieceMap.of(ChunkSet.none(0)).cells()).isEmpty();
    }
}
