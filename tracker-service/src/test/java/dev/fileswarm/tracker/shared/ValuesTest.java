package dev.fileswarm.tracker.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 8, 9, 8_192, 65_535})
    void a_complete_map_has_all_chunks_and_comes_back_from_its_text(int chunks) {
        ChunkMap map = ChunkMap.complete(chunks);
        assertThat(map.held()).isEqualTo(chunks);
        assertThat(map.isComplete()).isTrue();
        assertThat(ChunkMap.ofText(chunks, map.text())).isEqualTo(map);
        assertThat(ChunkMap.empty(chunks).held()).isZero();
    }

    @Test
    void the_first_chunk_is_the_highest_bit_of_the_first_byte() {
        ChunkMap map = ChunkMap.of(10, new byte[] {(byte) 0b1000_0001, 0b0100_0000});
        assertThat(map.held()).isEqualTo(3);
        assertThat(map.text()).isEqualTo("gUA");
    }

    @Test
    void a_map_of_another_length_or_with_bits_past_its_end_is_refused() {
        assertThatThrownBy(() -> ChunkMap.of(9, new byte[1])).isExactlyInstanceOf(InvalidValue.class);
        assertThatThrownBy(() -> ChunkMap.of(9, new byte[3])).isExactlyInstanceOf(InvalidValue.class);
        assertThatThrownBy(() -> ChunkMap.of(9, new byte[] {0, 1})).isExactlyInstanceOf(InvalidValue.class);
        assertThatThrownBy(() -> ChunkMap.ofText(9, "!!!")).isExactlyInstanceOf(InvalidValue.class);
        assertThatThrownBy(() -> ChunkMap.ofText(9, "A".repeat(1_000_000))).isExactlyInstanceOf(InvalidValue.class);
    }

    @Test
    void a_page_ends_with_a_cursor_only_when_more_follows() {
        List<String> found = List.of("a", "b", "c");
        assertThat(Page.cut(found, 3, Cursor.PEERS::behind).next()).isNull();
        Page<String> page = Page.cut(found, 2, Cursor.PEERS::behind);
        assertThat(page.items()).containsExactly("a", "b");
        assertThat(Cursor.PEERS.key(page.next())).isEqualTo("b");
    }

    @Test
    void a_cursor_keeps_its_key_and_is_good_for_its_own_list_alone() {
        String text = Cursor.OFFERS.behind("grün\0x");
        assertThat(Cursor.OFFERS.key(text)).isEqualTo("grün\0x");
        assertThat(Cursor.OFFERS.key(null)).isNull();
        for (String bad : List.of("", "!", "gA", "e30", text + "!", "A".repeat(5_000), Cursor.PEERS.behind("x")))
            assertThatThrownBy(() -> Cursor.OFFERS.key(bad)).isExactlyInstanceOf(InvalidValue.class);
    }

    @Test
    void names_that_differ_in_case_alone_are_equal() {
        assertThat(new PeerName("Ann")).isEqualTo(new PeerName("aNN")).hasSameHashCodeAs(new PeerName("ann"));
        assertThat(new PeerName("Ann").value()).isEqualTo("Ann");
        assertThatThrownBy(() -> new PeerName(null)).isInstanceOf(InvalidValue.OfPeerName.class);
    }
}
