package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members rename the same files at once, and their events are late. No file is doubled. */
class RacingRenamesTest extends TeamFixture {
    @ParameterizedTest
    @ValueSource(strings = {"manual", "docs/manual"})
    void a_colleagues_move_finds_the_file_whose_rename_has_had_no_event(String bensName) {
        team.move(anna, "readme", "about");
        workAlone(anna);
        team.move(ben, "readme", bensName);
        ben.hearOfOthers();
        ben.step();

        assertAllHave("about=#3, docs=folder, docs/draft=#1, docs/notes=#2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "docs/manual"})
    void a_file_that_is_renamed_again_is_not_published_as_deleted(String bensName) {
        team.move(anna, "readme", "about");
        team.move(ben, "readme", bensName);
        ben.disk.events.remove(bensName);
        ben.hearEvents();
        ben.disk.events.add(bensName);
        ben.step();

        assertAllHave(tag());
        assertThat(ben.disk.contents("")).hasSize(3);
    }
}
