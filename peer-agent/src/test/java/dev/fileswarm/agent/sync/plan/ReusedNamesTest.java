package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder is known by its identity, although another takes its name at once. All have {@code a/plan} and {@code b/plan}. */
class ReusedNamesTest extends TeamFixture {
    private static final String OTHERS = "docs=folder, docs/draft=#1, docs/notes=#2, readme=#3";

    private final long bensA;
    private final long bensB;

    ReusedNamesTest() {
        Stream.of("a/plan", "b/plan").forEach(path -> team.write(anna, path));
        team.settle();
        bensA = inodeOf(ben, "a");
        bensB = inodeOf(ben, "b");
    }

    private void swap(SimulatedMachine machine) {
        team.move(machine, "a", "c");
        team.move(machine, "b", "a");
        team.move(machine, "c", "b");
    }

    private void assertBenHasSwapped() {
        assertThat(List.of(inodeOf(ben, "b"), inodeOf(ben, "a")))
                .as(team::story)
                .containsExactly(bensA, bensB);
    }

    @Test
    void a_name_that_is_taken_again_is_a_move_and_a_new_folder() {
        team.write(ben, "a/plan");
        team.move(anna, "a", "c");
        team.write(anna, "a/plan");
        workAlone(anna);

        assertAllHave("a=folder, a/plan=#7, b=folder, b/plan=#5, c=folder, c/plan=#6, " + OTHERS);
        assertThat(inodeOf(ben, "c")).isEqualTo(bensA);
    }

    @Test
    void a_file_may_take_the_name() {
        team.move(anna, "a", "c");
        team.write(anna, "a");

        assertAllHave("a=#6, b=folder, b/plan=#5, c=folder, c/plan=#4, " + OTHERS);
        assertThat(inodeOf(ben, "c")).isEqualTo(bensA);
    }

    @Test
    void a_copy_under_the_former_name_hides_no_move_from_an_agent_that_was_stopped() {
        anna.kill();
        team.move(anna, "a", "c");
        team.put(anna, "a/plan", anna.disk.nodes.get("c/plan").entry());
        anna.start();

        assertAllHave("a=folder, a/plan=#4, b=folder, b/plan=#5, c=folder, c/plan=#4, " + OTHERS);
        assertThat(inodeOf(ben, "c")).isEqualTo(bensA);
    }

    @Test
    void edits_follow_a_swap_whether_or_not_they_are_published() {
        swap(anna);
        team.write(ben, "a/plan");
        workAlone(ben);
        team.write(ben, "b/new");
        workAlone(anna);

        assertAllHave("a=folder, a/new=#7, a/plan=#5, b=folder, b/plan=#6, " + OTHERS);
        assertBenHasSwapped();
    }

    @Test
    void a_swap_needs_only_one_event() {
        swap(anna);
        anna.disk.events.retainAll(List.of("a"));

        assertAllHave("a=folder, a/plan=#5, b=folder, b/plan=#4, " + OTHERS);
        assertBenHasSwapped();
    }

    @Test
    void two_members_that_make_the_same_swap_do_not_undo_it() {
        swap(anna);
        swap(ben);
        workAlone(anna);

        assertAllHave("a=folder, a/plan=#5, b=folder, b/plan=#4, " + OTHERS);
        assertBenHasSwapped();
    }

    @Test
    void a_swap_waits_while_the_tag_takes_no_change() {
        anna.holdUp(true);
        swap(anna);
        team.write(ben, "a/plan");
        team.settle();
        anna.holdUp(false);
        anna.replica.become(Replica.Role.WRITER);

        assertAllHave("a=folder, a/plan=#5, b=folder, b/plan=#6, " + OTHERS);
        assertBenHasSwapped();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_folder_that_replaces_a_deleted_one_is_moved(boolean isPublishedInBetween) {
        team.write(ben, "b/new");
        team.delete(anna, "b");
        if (isPublishedInBetween) workAlone(anna);
        team.move(anna, "a", "b");
        workAlone(anna);

        assertAllHave("b=folder, b/plan=#4, b (former)=folder, b (former)/new=#6, " + OTHERS);
        assertThat(inodeOf(ben, "b")).isEqualTo(bensA);
    }

    @Test
    void a_folder_moves_into_a_new_one_of_its_name_and_back() {
        team.move(anna, "a", "c");
        team.put(anna, "a", PathEntry.FOLDER);
        team.move(anna, "c", "a/old");
        assertAllHave("a=folder, a/old=folder, a/old/plan=#4, b=folder, b/plan=#5, " + OTHERS);
        assertThat(inodeOf(ben, "a/old")).isEqualTo(bensA);

        team.move(anna, "a/old", "c");
        team.move(anna, "c", "a");
        assertAllHave("a=folder, a/plan=#4, b=folder, b/plan=#5, " + OTHERS);
        assertThat(inodeOf(ben, "a")).isEqualTo(bensA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "/a"})
    void an_exclusion_goes_with_the_folder_in_a_swap(String pattern) {
        ben.select(new PathSelection(List.of(), List.of(pattern)));
        for (List<String> names : List.of(List.of("a", "b"), List.of("b", "a"), List.of("a", "b"))) {
            swap(anna);
            team.settle();

            assertThat(names.stream().map(name -> ben.table.selects(ben.table.get(name + "/new"))))
                    .as("%s", ben.table.state().selection())
                    .containsExactly(true, false);
            assertThat(ben.table.state().selection().toString()).doesNotContain("former");
        }
    }

    @Test
    void an_exclusion_that_waits_for_a_name_stays() {
        ben.select(new PathSelection(List.of(), List.of("/archive")));
        team.move(anna, "a", "archive");
        team.settle();

        assertThat(ben.table.state().selection().exclude()).containsExactly("/archive");
    }

    @Test
    void an_ignored_file_stays_local_although_it_lands_on_a_synced_path() {
        team.write(anna, "b/secret");
        team.settle();
        Stream.of(anna, ben).forEach(machine -> team.write(machine, "a/secret"));
        team.settle();
        swap(anna);
        team.settle();

        assertThat(tag()).isEqualTo("a=folder, a/plan=#5, a/secret=#6, b=folder, b/plan=#4, " + OTHERS);
        for (SimulatedMachine machine : List.of(anna, ben))
            assertThat(waitingFor(machine, Obstacle.OfPlan.WAS_IGNORED)).containsExactly("b/secret");
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "true, false"})
    void the_movers_ignored_file_stays_local(boolean isHeldUp, boolean isNameTaken) {
        team.write(anna, "a/secret");
        team.settle();
        anna.holdUp(isHeldUp);
        team.move(anna, "a", "c");
        if (isNameTaken) team.write(anna, "a/secret");
        team.settle();
        anna.holdUp(false);
        anna.replica.become(Replica.Role.WRITER);
        team.settle();

        assertThat(tag()).contains("c/plan").doesNotContain("secret");
    }

    @Test
    void a_kill_at_any_step_of_a_swap_loses_and_exposes_nothing() {
        team.write(ben, "a/secret");
        team.settle();
        for (int calls = 0; calls < 12; calls++) {
            for (SimulatedMachine victim : List.of(anna, ben)) {
                long inode = inodeOf(ben, "a");
                swap(anna);
                victim.callsToKill = calls;
                team.settle();
                victim.callsToKill = -1;
                victim.start();
                team.settle();
                assertThat(inodeOf(ben, "b")).as(team::story).isEqualTo(inode);
            }
        }

        assertThat(tag()).isEqualTo("a=folder, a/plan=#4, b=folder, b/plan=#5, " + OTHERS);
        assertThat(folderOf(ben)).contains("a/secret=#6");
        assertThat(ben.history).isEmpty();
    }
}
