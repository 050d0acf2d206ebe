package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rename of a folder is published before its files are examined, and that hides no change in it. */
class LargeRenameTest extends TeamFixture {
    @Test
    void the_events_of_the_folder_change_no_row_of_its_files_before_the_move_is_published() {
        team.move(anna, "docs", "paper");
        anna.hearEvents();
        assertThat(anna.table.get("docs/draft").isSettled()).isTrue();

        anna.step();
        assertThat(tag()).isEqualTo("paper=folder, paper/draft=#1, paper/notes=#2, readme=#3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changes_just_before_the_rename_follow_it(boolean isAnswerLost) {
        team.write(anna, "docs/new");
        team.delete(anna, "docs/notes");
        team.move(anna, "docs", "paper");
        if (isAnswerLost) anna.changesToLose = 0;

        assertAllHave("paper=folder, paper/draft=#1, paper/new=#4, readme=#3");
    }
}
