package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is asked of a holder that leads. */
class LedSelectionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int CHUNKS = 32;
    private static final PeerName SEED = new PeerName("seed");
    private static final PeerName BEN = new PeerName("ben");

    private final ChunkLayout layout = ChunkLayout.standard(8 << 20);
    private final Selection selection = Selection.rarestFirst(layout, ChunkSet.all(CHUNKS), DownLimit.NONE, 1);

    private void join(PeerName peer) {
        selection.join(peer, 0);
        selection.holds(peer, ChunkSet.all(CHUNKS));
    }

    private List<Integer> askedFrom(PeerName peer, long nowNanos) {
        return selection.next(nowNanos).stream()
                .filter(step -> step instanceof Step.Ask ask && ask.peer().equals(peer))
                .map(step -> ((Step.Ask) step).run().chunk().value())
                .distinct()
                .toList();
    }

    @Test
    void only_what_it_suggests_is_asked_of_it() {
        join(SEED);
        selection.suggested(SEED, List.of(new ChunkIndex(5)), 0);

        assertThat(askedFrom(SEED, 0)).containsExactly(5);
    }

    @Test
    void who_is_to_wait_asks_it_for_nothing() {
        join(SEED);
        selection.suggested(SEED, List.of(), 0);

        assertThat(askedFrom(SEED, SECOND)).isEmpty();
    }

    @Test
    void once_it_says_again_that_it_holds_everything_it_is_asked_for_anything() {
        join(SEED);
        selection.suggested(SEED, List.of(), 0);
        selection.holds(SEED, ChunkSet.all(CHUNKS));

        assertThat(askedFrom(SEED, 0)).hasSizeGreaterThan(1);
    }

    @Test
    void who_was_fast_while_it_led_is_asked_for_little_when_all_may_ask_it() {
        join(SEED);
        selection.suggested(SEED, List.of(new ChunkIndex(5)), 0);
        deliver(selection, 0);

        selection.holds(SEED, ChunkSet.all(CHUNKS));
        selection.next(SECOND / 10);

        assertThat(selection.owedBytes(SEED)).isEqualTo(QueueDepth.MIN_BYTES);
    }

    @Test
    void a_suggestion_that_overtakes_the_first_map_counts_after_it() {
        selection.join(SEED, 0);
        selection.suggested(SEED, List.of(new ChunkIndex(5)), 0);
        selection.holds(SEED, ChunkSet.all(CHUNKS));

        assertThat(askedFrom(SEED, 0)).containsExactly(5);
    }

    @Test
    void who_leads_and_falls_silent_is_asked_for_anything() {
        join(SEED);
        selection.suggested(SEED, List.of(), 0);

        assertThat(askedFrom(SEED, 3 * SECOND)).hasSizeGreaterThan(1);
    }

    @Test
    void what_it_suggests_is_not_awaited_from_somebody_who_never_gave_anything() {
        join(BEN);
        int owed = askedFrom(BEN, 0).getFirst();
        join(SEED);
        selection.suggested(SEED, List.of(new ChunkIndex(owed)), 0);

        assertThat(askedFrom(SEED, 0)).containsExactly(owed);
    }

    @Test
    void what_somebody_owes_of_a_suggested_chunk_and_does_not_give_is_asked_of_the_one_who_leads() {
        ChunkLayout large = ChunkLayout.ofChunkSize(16 << 20, 4 << 20); // more than is asked of one peer at first
        Selection selection = Selection.rarestFirst(large, ChunkSet.all(4), DownLimit.NONE, 1);
        for (PeerName peer : List.of(SEED, BEN)) {
            selection.join(peer, 0);
            selection.holds(peer, ChunkSet.all(4));
            if (peer.equals(SEED)) selection.suggested(SEED, List.of(new ChunkIndex(2)), 0);
        }

        for (int tenths = 0; selection.wholeChunks().isEmpty(); tenths++) {
            assertThat(tenths).as("tenths of a second").isLessThan(30);
            deliver(selection, tenths * SECOND / 10);
        }

        assertThat(selection.wholeChunks()).containsExactly(new ChunkIndex(2));
    }

    /** The seed gives what it is asked for now, within 50 ms. */
    private static void deliver(Selection selection, long nowNanos) {
        for (Step step : selection.next(nowNanos)) {
            if (!(step instanceof Step.Ask ask) || !ask.peer().equals(SEED)) continue;
            BitSet blocks = new BitSet();
            blocks.set(ask.run().firstBlock(), ask.run().endBlock());
            selection.received(SEED, ask.ask(), ask.run(), blocks, nowNanos + SECOND / 20);
        }
    }
}
