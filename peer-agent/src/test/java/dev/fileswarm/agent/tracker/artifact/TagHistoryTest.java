package dev.fileswarm.agent.tracker.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.rollout.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rollbacks as publishers before 0.5.0 sign them. */
class TagHistoryTest {
    @ParameterizedTest
    @EnumSource
    void an_unmarked_rollback_undoes_its_version_however_it_ends(Outcome outcome) {
        assertThat(afterRollback(Map.of(), outcome).goodVersions())
                .extracting(TagHistory.GoodVersion::number)
                .containsOnly(1L);
    }

    @Test
    void the_previous_version_of_a_rollback_is_no_way_back() {
        TagHistory history = afterRollback(Map.of("canary", "1", "previous", "2", "rollback", "true"), Outcome.FAILED);

        assertThat(history.waysBack()).isEmpty();
        assertThat(history.goodVersions())
                .extracting(TagHistory.GoodVersion::number)
                .containsOnly(1L);
    }

    @Test
    void the_next_move_falls_back_to_the_target_unless_it_is_a_rollback_too() {
        TagHistory history = afterRollback(Map.of(), Outcome.FAILED);

        assertThat(TagHistory.attributesOfMove(
                        3,
                        Strategy.NONE,
                        Optional.of(history.goodVersions().getFirst().number())))
                .isEqualTo(Map.of("previous", "1"));
        assertThat(TagHistory.attributesOfRollback(Strategy.NONE)).isEqualTo(Map.of("rollback", "true"));
    }

    private static TagHistory afterRollback(Map<String, String> attributes, Outcome outcome) {
        return new TagHistory(List.of(
                move(3, 1, attributes, outcome),
                move(2, 2, Map.of("previous", "1"), Outcome.GOOD),
                move(1, 1, Map.of(), Outcome.GOOD)));
    }

    private static TagHistory.Move move(long counter, long version, Map<String, String> attributes, Outcome outcome) {
        return new TagHistory.Move(counter, version, attributes, "", outcome, false, null, null, 0, 0, 0);
    }
}
