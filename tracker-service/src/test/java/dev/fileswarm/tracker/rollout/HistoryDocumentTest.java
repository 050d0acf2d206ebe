package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.artifact.TagMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which moves outlast the recent ones. */
class HistoryDocumentTest {
    private static final Map<String, String> ROLLBACK = Map.of("rollback", "true");

    private List<RecordedMove> moves = new ArrayList<>();
    private long counter;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_move_does_not_outlast_the_rollback_that_undid_it(boolean isMarked) {
        move(1, Phase.RELEASED, Map.of());
        move(2, Phase.RELEASED, Map.of("previous", "1"));
        move(1, Phase.HALTED, isMarked ? ROLLBACK : Map.of());

        assertThat(lastingVersions()).containsExactly(1L);
    }

    @Test
    void versions_that_were_rolled_back_do_not_displace_the_last_good_one() {
        move(1, Phase.RELEASED, Map.of());
        for (int number = 2; number < 20; number++) {
            move(number, Phase.RELEASED, Map.of("previous", "1"));
            move(1, Phase.ROLLING, ROLLBACK);
        }

        assertThat(lastingVersions()).containsExactly(1L);
    }

    @Test
    void an_earlier_move_to_the_version_that_was_rolled_back_goes_too() {
        move(1, Phase.RELEASED, Map.of());
        move(2, Phase.RELEASED, Map.of("previous", "1"));
        move(3, Phase.RELEASED, Map.of("previous", "2"));
        move(2, Phase.RELEASED, Map.of("previous", "3"));
        move(3, Phase.HALTED, ROLLBACK);

        assertThat(lastingVersions()).containsExactly(3L, 1L);
    }

    @Test
    void without_a_good_move_the_oldest_stays_with_its_rollback() {
        move(2, Phase.RELEASED, Map.of("previous", "1"));
        move(1, Phase.HALTED, Map.of());

        assertThat(lastingVersions()).containsExactly(1L, 2L);
    }

    private List<Long> lastingVersions() {
        for (int i = 0; i < HistoryDocument.RECENT_MOVES; i++) move(100 + i, Phase.HALTED, Map.of());
        return moves.stream()
                .skip(HistoryDocument.RECENT_MOVES)
                .map(one -> one.move().number())
                .toList();
    }

    private void move(long number, Phase phase, Map<String, String> attributes) {
        moves.addFirst(RecordedMove.of(new TagMove("latest", number, ++counter, attributes, ""), phase, 1));
        moves = new ArrayList<>(HistoryDocument.trimmed(moves));
    }
}
