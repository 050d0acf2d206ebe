package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.artifact.TagId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
    private static final TagId TAG = TagId.parse("ann/model:latest");
    private final Backlog backlog = new Backlog();

    @ParameterizedTest
    @CsvSource({"6, 1, 1", "300, 1, 1", "3000, 1, 10", "3000, 300, 1"})
    void a_large_rollout_is_due_after_many_changes_or_a_longer_wait(int subscribers, int changes, int ticks) {
        backlog.counted(TAG, subscribers);
        for (int i = 0; i < changes; i++) backlog.add(TAG);

        for (int i = 1; i < ticks; i++) assertThat(backlog.tick()).isEmpty();
        assertThat(backlog.tick()).containsExactly(TAG);
        assertThat(backlog.tick()).isEmpty();
    }
}
