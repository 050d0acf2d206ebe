package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.service.subscription.PathSelection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A conflict makes one copy for each content, and any writer can end it. */
class ConflictCopiesTest extends TeamFixture {
    private static final String DOCS = "docs=folder, docs/draft=#1, docs/notes=#2, ";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void two_members_that_make_the_same_conflicting_edit_get_one_copy(boolean isFirstCopyFetched) {
        team.setRole(carl, true);
        team.write(anna, "readme");
        team.put(carl, "readme", team.write(ben, "readme"));
        workAlone(anna);
        workAlone(ben);
        if (isFirstCopyFetched) {
            carl.disk.set("readme", SimulatedDisk.Trouble.UNFINISHED);
            workAlone(carl);
            carl.disk.set("readme", SimulatedDisk.Trouble.NONE);
        } else {
            ben.kill();
        }

        assertAllHave(DOCS + "readme=#4, readme (conflict from ben)=#5");
    }

    @Test
    void a_copy_that_is_deleted_outside_the_part_goes_everywhere() {
        ben.select(new PathSelection(List.of("docs"), List.of()));
        team.delete(ben, "readme");
        team.settle();
        team.write(ben, "readme");
        assertAllHave(DOCS + "readme=#3, readme (conflict from ben)=#4");

        team.delete(ben, "readme (conflict from ben)");

        assertAllHave(DOCS + "readme=#3");
    }
}
