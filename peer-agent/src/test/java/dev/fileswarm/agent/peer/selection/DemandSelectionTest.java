package dev.fileswarm.agent.peer.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The piece picker of a download whose readers decide what is wanted. */
class DemandSelectionTest {
    private static final PeerName SEED = new PeerName("seed");
    private static final PeerName OTHER = new PeerName("other");

    /** 32 chunks, of which the first requests to a peer cover 8. */
    private final ChunkLayout layout = ChunkLayout.standard(8 << 20);

    private Selection withSeed(long randomSeed) {
        Selection selection = Selection.rarestFirst(layout, ChunkSet.none(32), DownLimit.NONE, randomSeed);
        selection.join(SEED, 0);
        selection.holds(SEED, ChunkSet.all(32));
        return selection;
    }

    private static List<ChunkIndex> chunks(int from, int to) {
        return IntStream.range(from, to).mapToObj(ChunkIndex::new).toList();
    }

    private static List<Integer> asked(Selection selection) {
        return selection.next(0).stream()
                .filter(Step.Ask.class::isInstance)
                .map(step -> ((Step.Ask) step).run().chunk().value())
                .distinct()
                .toList();
    }

    @Test
    void asksForUrgentChunksThenForReadAheadInOrderAndForNothingElse() {
        Selection selection = withSeed(1);
        assertThat(asked(selection)).isEmpty();

        selection.demand(new Demand(chunks(20, 22), chunks(3, 6)));

        assertThat(asked(selection)).containsExactly(20, 21, 3, 4, 5);
    }

    @Test
    void finishesBegunChunksAndDropsTheOthersWhenTheReaderLeaves() {
        Selection selection = withSeed(1);
        selection.demand(new Demand(List.of(), chunks(0, 32)));
        List<Integer> begun = asked(selection);

        assertThat(selection.demand(Demand.NONE).indexes()).hasSize(8).containsExactlyElementsOf(begun);
    }

    @Test
    void asksAgainForAVerifiedChunkThatIsDemandedAgain() {
        Selection selection = withSeed(1);
        Demand demand = new Demand(chunks(7, 8), List.of());
        selection.demand(demand);
        asked(selection);
        selection.verified(new ChunkIndex(7));
        assertThat(asked(selection)).isEmpty();

        selection.demand(demand);

        assertThat(asked(selection)).containsExactly(7);
    }

    @Test
    void spreadsReadAheadAmongDownloadersAtTheSamePosition() {
        Set<Integer> seconds = new HashSet<>();
        for (long randomSeed = 0; randomSeed < 20; randomSeed++) {
            Selection selection = withSeed(randomSeed);
            selection.join(OTHER, 0);
            selection.demand(new Demand(chunks(0, 1), chunks(1, 32)));

            List<Integer> asked = asked(selection);

            assertThat(asked).startsWith(0);
            seconds.add(asked.get(1));
        }
        assertThat(seconds).hasSizeGreaterThan(8);
    }
}
