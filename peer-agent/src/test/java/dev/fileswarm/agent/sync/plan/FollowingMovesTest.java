package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move is a move. */
class FollowingMovesTest extends TeamFixture {
    @Test
    void receivers_rename_and_their_ignored_files_go_along() {
        team.write(ben, "docs/_build/out");
        team.settle();
        List<Long> inodes = List.of(inodeOf(ben, "docs"), inodeOf(ben, "docs/draft"));

        team.move(anna, "docs", "paper");
        team.settle();

        assertThat(List.of(inodeOf(ben, "paper"), inodeOf(ben, "paper/draft"))).isEqualTo(inodes);
        assertThat(ben.history).isEmpty();
        assertThat(folderOf(ben))
                .isEqualTo(
                        "paper=folder, paper/_build=folder, paper/_build/out=#4, paper/draft=#1, paper/notes=#2, readme=#3");
    }

    @Test
    void a_file_whose_pattern_names_the_former_folder_stays_local_on_every_machine() {
        Stream.of("a/plan", "a/secret").forEach(path -> team.write(anna, path));
        team.settle();
        team.write(ben, "a/secret");
        team.settle();

        team.move(anna, "a", "b");
        team.settle();

        assertThat(tag()).contains("b/plan").doesNotContain("secret");
        for (SimulatedMachine machine : List.of(anna, ben))
            assertThat(waitingFor(machine, Obstacle.OfPlan.WAS_IGNORED)).containsExactly("b/secret");
    }

    @Test
    void unpublished_work_of_a_colleague_follows_the_move() {
        team.write(ben, "docs/draft");
        team.write(ben, "docs/new");
        team.delete(ben, "docs/notes");
        team.move(anna, "docs", "paper");
        workAlone(anna);

        assertAllHave("paper=folder, paper/draft=#4, paper/new=#5, readme=#3");
    }

    @Test
    void published_work_that_the_mover_has_not_seen_follows_the_move() {
        team.move(anna, "docs", "paper");
        team.write(ben, "docs/draft");
        team.write(ben, "docs/new");
        workAlone(ben);

        assertAllHave("paper=folder, paper/draft=#4, paper/new=#5, paper/notes=#2, readme=#3");
    }

    @Test
    void the_first_of_two_moves_wins() {
        team.move(anna, "docs", "paper");
        team.move(ben, "docs", "thesis");
        workAlone(anna);

        assertAllHave("paper=folder, paper/draft=#1, paper/notes=#2, readme=#3");
    }

    @Test
    void a_move_within_a_folder_meets_a_move_of_the_folder() {
        team.move(anna, "docs/draft", "docs/final");
        team.move(ben, "docs", "paper");
        workAlone(anna);

        assertAllHave("paper=folder, paper/final=#1, paper/notes=#2, readme=#3");
    }

    @Test
    void the_move_that_would_make_a_cycle_is_dropped() {
        team.write(anna, "code/main");
        team.settle();
        team.move(anna, "docs", "code/docs");
        team.move(ben, "code", "docs/code");
        workAlone(anna);

        assertAllHave("code=folder, code/docs=folder, code/docs/draft=#1, code/docs/notes=#2, code/main=#4, readme=#3");
    }

    @Test
    void a_move_beats_a_deletion_whichever_is_first() {
        team.move(anna, "readme", "about");
        team.delete(anna, "docs/draft");
        team.delete(ben, "readme");
        team.move(ben, "docs/draft", "docs/final");
        workAlone(anna);

        assertAllHave("about=#3, docs=folder, docs/final=#1, docs/notes=#2");
    }

    @Test
    void a_file_that_moves_back_is_not_replaced_by_a_new_one_under_its_former_name() {
        team.move(ben, "readme", "manual");
        team.write(ben, "readme");
        team.move(anna, "readme", "manual");
        workAlone(anna);
        team.move(anna, "manual", "readme");
        workAlone(anna);

        assertAllHave("docs=folder, docs/draft=#1, docs/notes=#2, manual=#3, readme=#3, readme (conflict from ben)=#4");
    }

    @Test
    void a_move_does_not_take_along_a_new_file_whose_creation_is_pruned() {
        team.move(ben, "readme", "manual");
        team.delete(anna, "readme");
        workAlone(anna);
        team.write(anna, "readme");
        workAlone(anna);
        team.tracker.prune(0);

        assertAllHave("docs=folder, docs/draft=#1, docs/notes=#2, manual=#3, readme=#4");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_kill_around_a_rename_brings_no_deleted_file_back(int callsToKill) {
        team.delete(anna, "docs/notes");
        workAlone(anna);
        team.move(anna, "docs", "paper");
        workAlone(anna);
        ben.callsToKill = callsToKill;
        ben.work();
        assertThat(ben.isRunning()).isFalse();
        ben.start();

        assertAllHave("paper=folder, paper/draft=#1, readme=#3");
    }

    @Test
    void an_editors_backup_is_no_move() {
        team.move(anna, "readme", "readme.bak");
        team.write(anna, "readme");
        team.write(ben, "readme");
        workAlone(anna);

        assertAllHave(
                "docs=folder, docs/draft=#1, docs/notes=#2, readme=#4, readme (conflict from ben)=#5, readme.bak=#3");
    }

    @Test
    void a_new_folder_with_the_inode_of_a_deleted_one_is_no_move() {
        long inode = inodeOf(anna, "docs");
        team.delete(anna, "docs");
        team.put(anna, "other", PathEntry.FOLDER);
        assertThat(inodeOf(anna, "other")).isEqualTo(inode);
        team.write(ben, "docs/new");
        workAlone(anna);

        assertAllHave("docs=folder, docs/new=#4, other=folder, readme=#3");
    }

    @Test
    void the_only_copy_stays_until_a_move_that_cannot_be_repeated_has_its_bytes() {
        Stream.of("locked/file", "docs/new").forEach(path -> team.write(ben, path));
        workAlone(ben);
        ben.kill();
        team.settle();
        team.move(anna, "docs", "locked/docs");
        team.settle();
        ben.disk.set("locked", SimulatedDisk.Trouble.LOCKED);
        ben.start();
        ben.step();
        ben.history.clear();
        team.settle();
        ben.disk.set("locked", SimulatedDisk.Trouble.NONE);
        waitAMinute();

        assertAllHave(
                "locked=folder, locked/docs=folder, locked/docs/draft=#1, locked/docs/new=#5, locked/docs/notes=#2, locked/file=#4, readme=#3");
    }

    @Test
    void a_scan_leaves_time_for_the_other_end_of_a_move_that_it_has_met_halfway() throws Exception {
        String before = tag();
        anna.disk.move("docs", "papers");
        anna.replica.lookAtAll();

        anna.replica.step();

        assertThat(tag()).isEqualTo(before);
        assertThat(anna.table.countVacated()).isEqualTo(3);
    }

    @Test
    void a_rename_is_a_move_although_only_the_former_name_has_had_its_event() throws Exception {
        long inode = inodeOf(ben, "docs/draft");
        anna.disk.move("docs", "papers");

        anna.replica.look(List.of("docs"));
        anna.replica.step();

        assertThat(tag()).contains("papers").doesNotContain("docs");
        team.settle();
        assertThat(inodeOf(ben, "papers/draft")).isEqualTo(inode);
    }
}
