package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Super-seeding by a holder that reads from a bucket. */
class RemoteFirstCopiesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final PeerName ANNA = new PeerName("anna");

    private final FirstCopies copies = FirstCopies.ofRemote(40);

    @BeforeEach
    void join() {
        copies.join(ANNA, 0);
    }

    @Test
    void a_single_follower_is_led_in_the_order_of_the_file() {
        List<Integer> order = new ArrayList<>();
        for (int round = 0; round < 40; round++) order.addAll(fetchSuggested(round * SECOND));
        assertThat(order).isEqualTo(IntStream.range(0, 40).boxed().toList());
    }

    @Test
    void nothing_is_suggested_while_another_holder_supplies_the_follower() {
        for (int second = 0; second < 10; second++) {
            copies.holdsMore(ANNA, List.of(new ChunkIndex(20 + second)), second * SECOND);
            assertThat(copies.next(second * SECOND)).containsExactly(new FirstCopies.Hint.Suggest(ANNA, List.of()));
        }
        assertThat(fetchSuggested(11 * SECOND)).startsWith(0);
    }

    @Test
    void a_follower_that_waits_for_the_bucket_is_reminded() {
        copies.next(0);
        copies.asked(ANNA, new ChunkIndex(0), 0);
        assertThat(copies.next(SECOND)).containsExactly(new FirstCopies.Hint.Suggest(ANNA, List.of()));
    }

    @Test
    void a_follower_that_wants_other_chunks_stays_free() {
        copies.next(0);
        assertThat(copies.next(3 * SECOND)).containsExactly(new FirstCopies.Hint.SetFree(ANNA));
        copies.asked(ANNA, new ChunkIndex(30), 3 * SECOND);
        assertThat(copies.next(4 * SECOND)).isEmpty();
    }

    private List<Integer> fetchSuggested(long nowNanos) {
        List<ChunkIndex> chunks = copies.next(nowNanos).stream()
                .flatMap(hint ->
                        hint instanceof FirstCopies.Hint.Suggest suggest ? suggest.chunks().stream() : Stream.empty())
                .toList();
        chunks.forEach(chunk -> copies.asked(ANNA, chunk, nowNanos));
        copies.holdsMore(ANNA, chunks, nowNanos);
        return chunks.stream().map(ChunkIndex::value).toList();
    }
}
