package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.artifact.ReaderList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReaderHistoryTest {
    private static final ReaderList.Reader BEN = new ReaderList.Reader("ben", "key", false);
    private final ReaderHistory.Seen seen = ReaderHistory.Seen.of(list(20, List.of(10L), null));

    @Test
    void a_history_that_is_cut_or_missing_is_no_loss() {
        assertThat(seen.after(list(40, List.of(30L), null)).lost()).isFalse();
        assertThat(seen.after(list(40, null, null)).lost()).isFalse();
    }

    @Test
    void a_loss_is_remembered_until_a_later_confirmation() {
        ReaderHistory.Seen lost = seen.after(list(10, null, null));

        assertThat(lost.after(list(40, List.of(30L), 10L)).lost()).isTrue();
        assertThat(lost.after(list(40, List.of(30L), 30L)).lost()).isFalse();
    }

    @Test
    void a_list_that_was_made_anew_needs_a_confirmation_for_groups_and_after_any_loss_of_access() {
        ReaderHistory.Seen unchanged = ReaderHistory.Seen.of(list(1, null, null));

        assertThat(unchanged.after(newList(BEN)).lost()).isFalse();
        assertThat(unchanged
                        .after(newList(new ReaderList.Reader("@gpu", null, false)))
                        .lost())
                .isTrue();
        assertThat(seen.after(newList(BEN)).lost()).isTrue();
    }

    private static ReaderList list(long epoch, @Nullable List<Long> earlier, @Nullable Long confirmed) {
        return new ReaderList("anna", "model", List.of(BEN), "0".repeat(32), epoch, earlier, confirmed, null);
    }

    private static ReaderList newList(ReaderList.Reader reader) {
        return new ReaderList("anna", "model", List.of(reader), "1".repeat(32), 1, null, null, null);
    }
}
