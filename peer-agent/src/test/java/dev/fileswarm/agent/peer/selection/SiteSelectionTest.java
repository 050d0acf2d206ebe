package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What the picker requests from another site. */
@NullMarked
class SiteSelectionTest {
    private static final int CHUNKS = 8;
    private static final long SECOND = 1_000_000_000L;
    private static final ChunkLayout LAYOUT = ChunkLayout.ofChunkCount((long) CHUNKS * ChunkLayout.BLOCK_BYTES, CHUNKS);
    private static final PeerName ANN = new PeerName("ann");
    private static final PeerName BEN = new PeerName("ben");
    private static final PeerName ORIGIN = new PeerName("origin");

    @Test
    void two_importers_request_each_chunk_once() {
        List<Integer> ofAnn = imports(at(ANN, List.of(ANN, BEN), Set.of()), SECOND);
        List<Integer> ofBen = imports(at(BEN, List.of(ANN, BEN), Set.of()), SECOND);

        assertThat(ofAnn).isNotEmpty().doesNotContainAnyElementsOf(ofBen).hasSize(CHUNKS - ofBen.size());
    }

    @Test
    void an_importer_that_never_connects_loses_its_share() {
        Selection ann = at(ANN, List.of(ANN, BEN), Set.of());
        int own = imports(ann, SECOND).size();

        assertThat(imports(ann, 2 * SECOND)).isNotEmpty().hasSize(CHUNKS - own);
    }

    @Test
    void a_reader_waits_for_the_map_of_a_holder_in_its_site_and_imports_only_the_rest() {
        Selection ann = at(ANN, List.of(), Set.of(BEN));
        assertThat(imports(ann, SECOND)).isEmpty();

        ChunkSet held = ChunkSet.none(CHUNKS);
        IntStream.range(2, CHUNKS).mapToObj(ChunkIndex::new).forEach(held::add);
        ann.join(BEN, SECOND);
        ann.holds(BEN, held);

        assertThat(imports(ann, SECOND)).containsExactlyInAnyOrder(0, 1);
    }

    @Test
    void a_machine_without_a_share_imports_only_what_is_suggested() {
        Selection ann = at(ANN, List.of(BEN), Set.of());
        assertThat(imports(ann, SECOND)).isEmpty();

        ann.suggested(ORIGIN, List.of(new ChunkIndex(5)), SECOND);

        assertThat(imports(ann, SECOND)).containsExactly(5);
    }

    @Test
    void a_machine_without_a_share_imports_once_its_importer_has_long_supplied_nothing() {
        Selection ann = at(ANN, List.of(BEN), Set.of());
        ann.join(BEN, 0);
        ann.holds(BEN, ChunkSet.none(CHUNKS));

        long nowNanos = 0;
        while (nowNanos < 60 * SECOND && imports(ann, nowNanos).isEmpty()) nowNanos += SECOND / 4;

        assertThat(nowNanos).isBetween(9 * SECOND, 11 * SECOND);
    }

    private static Selection at(PeerName self, List<PeerName> importers, Set<PeerName> holders) {
        Selection selection = Selection.rarestFirst(LAYOUT, ChunkSet.all(CHUNKS), DownLimit.NONE, 1);
        selection.locate(new SiteView("berlin", self, importers, holders, Set.of(ANN, BEN)), 0);
        selection.join(ORIGIN, 0);
        selection.holds(ORIGIN, ChunkSet.all(CHUNKS));
        return selection;
    }

    private static List<Integer> imports(Selection selection, long nowNanos) {
        return selection.next(nowNanos).stream()
                .filter(step -> step instanceof Step.Ask ask && ask.peer().equals(ORIGIN))
                .map(step -> ((Step.Ask) step).run().chunk().value())
                .toList();
    }
}
