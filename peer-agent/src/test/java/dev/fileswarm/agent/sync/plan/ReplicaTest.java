package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.PathEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The outcome of each rule, where the simulation only asserts that nothing is lost. {@link FollowingMovesTest} has the moves. */
class ReplicaTest extends TeamFixture {
    private static final String DOCS = "docs=folder, docs/draft=#1, docs/notes=#2, ";

    @Test
    void the_first_push_keeps_the_name_in_a_conflict() {
        team.write(anna, "readme");
        team.write(ben, "readme");
        workAlone(anna);

        assertAllHave(DOCS + "readme=#4, readme (conflict from ben)=#5");
    }

    @Test
    void an_edit_beats_a_deletion_whichever_is_first() {
        team.delete(anna, "docs");
        team.write(anna, "readme");
        team.write(ben, "docs/draft");
        team.delete(ben, "readme");
        workAlone(anna);

        assertAllHave("docs=folder, docs/draft=#5, readme=#4");
    }

    @Test
    void a_file_that_replaces_a_folder_with_surviving_children_gets_a_conflict_name() {
        team.write(anna, "docs");
        team.write(ben, "docs/draft");
        workAlone(anna);

        assertAllHave("docs=folder, docs/draft=#5, docs (conflict from anna)=#4, readme=#3");
    }

    @Test
    void a_folder_that_remains_for_ignored_files_is_not_published_again() {
        team.write(ben, "docs/_modules/left-pad");
        team.settle();
        team.delete(anna, "docs");
        waitAMinute();

        assertThat(folderOf(anna)).isEqualTo(tag()).isEqualTo("readme=#3");
        assertThat(folderOf(ben)).isEqualTo("docs=folder, docs/_modules=folder, docs/_modules/left-pad=#4, readme=#3");
    }

    @Test
    void a_change_of_time_alone_makes_no_version() {
        int versions = team.tracker.chain.size();
        team.put(anna, "readme", ((PathEntry.File) anna.disk.entries().get("readme")).at(77));
        team.settle();

        assertThat(team.tracker.chain).hasSize(versions);
    }

    @Test
    void a_folder_that_cannot_be_read_delays_only_itself_and_is_not_deleted() {
        anna.disk.set("docs", SimulatedDisk.Trouble.UNREADABLE);
        team.write(anna, "readme");
        team.write(ben, "docs/draft");
        team.settle();

        assertThat(folderOf(ben)).isEqualTo("docs=folder, docs/draft=#5, docs/notes=#2, readme=#4");
        assertThat(waitingFor(anna, Obstacle.OfDisk.UNREADABLE)).containsExactly("docs");

        anna.disk.set("docs", SimulatedDisk.Trouble.NONE);
        assertAllHave("docs=folder, docs/draft=#5, docs/notes=#2, readme=#4");
    }

    @Test
    void a_readers_edits_and_conflict_copies_stay_local() {
        team.write(carl, "readme");
        team.write(carl, "mine");
        team.write(anna, "readme");
        team.settle();

        assertThat(tag()).isEqualTo(DOCS + "readme=#6");
        assertThat(folderOf(carl)).isEqualTo(DOCS + "mine=#5, readme=#6, readme (conflict, carl)=#4");
        assertThat(waitingFor(carl, Obstacle.OfPlan.STAYS_LOCAL)).containsExactly("mine");
    }

    @Test
    void an_ignored_file_whose_name_a_colleague_publishes_gets_a_local_conflict_name() {
        team.write(anna, "b/secret");
        team.write(ben, "a/secret");
        ben.holdUp(true);
        team.settle();
        team.move(anna, "b", "a");
        team.settle();
        ben.holdUp(false);
        team.settle();

        assertThat(folderOf(ben)).contains("a/secret=#4, a/secret (conflict, ben)=#5");
        assertThat(tag()).doesNotContain("#5");
    }

    @Test
    void the_files_in_an_ignored_folder_stay_local_when_a_colleague_publishes_that_folder() {
        team.write(anna, ScanOptions.IGNORE_FILE);
        team.settle();
        team.write(ben, "tmp/mine");
        team.settle();
        team.delete(anna, ScanOptions.IGNORE_FILE);
        team.write(anna, "tmp/theirs");
        team.settle();

        assertThat(tag()).isEqualTo(DOCS + "readme=#3, tmp=folder, tmp/theirs=#6");
        assertThat(waitingFor(ben, Obstacle.OfPlan.WAS_IGNORED)).containsExactly("tmp/mine");
    }

    @Test
    void the_side_that_is_here_takes_the_name_after_a_minute() {
        team.write(ben, "readme");
        workAlone(ben);
        ben.kill();
        team.write(anna, "readme");
        team.write(anna, "docs/draft");
        team.settle();
        assertThat(folderOf(carl)).isEqualTo("docs=folder, docs/draft=#6, docs/notes=#2, readme=#3");

        waitAMinute();
        assertThat(folderOf(carl)).isEqualTo("docs=folder, docs/draft=#6, docs/notes=#2, readme=#5");

        ben.start();
        assertAllHave("docs=folder, docs/draft=#6, docs/notes=#2, readme=#5, readme (conflict from ben)=#4");
    }

    @Test
    void removing_a_writer_brings_back_the_last_obtainable_entries_and_leaves_it_its_edits() {
        for (int kept : List.of(100, 0)) {
            team.setRole(ben, true);
            String edit = SimulatedTeam.describe(team.write(ben, "readme"));
            team.write(ben, "new");
            workAlone(ben);
            ben.kill();
            team.setRole(ben, false);
            waitAMinute();
            assertAllHave(DOCS + "readme=#3");

            team.tracker.prune(kept);
            ben.start();
            team.settle();
            assertThat(folderOf(ben)).contains("new=", "=" + edit);
        }
    }

    @Test
    void an_unsent_entry_that_is_overwritten_beyond_the_cache_gives_way_to_the_former_one() {
        team.write(anna, "other");
        team.settle();
        team.write(anna, "readme");
        workAlone(anna);
        team.write(anna, "readme");
        anna.disk.set("readme", SimulatedDisk.Trouble.UNFINISHED);
        waitAMinute();

        assertThat(folderOf(ben)).isEqualTo(tag()).isEqualTo(DOCS + "other=#4, readme=#3");

        anna.disk.set("readme", SimulatedDisk.Trouble.NONE);
        assertAllHave(DOCS + "other=#4, readme=#6");
    }

    @Test
    void work_that_a_restored_tracker_has_lost_is_merged_but_its_deletions_are_not_repeated() {
        SimulatedTracker.Backup backup = team.tracker.backUp();
        ben.kill();
        team.write(anna, "readme");
        team.write(anna, "new");
        team.delete(anna, "docs/notes");
        team.settle();
        anna.kill();
        team.tracker.restore(backup);
        ben.start();
        for (int saves = 0; saves < 2; saves++) {
            team.write(ben, "docs/draft");
            workAlone(ben);
        }
        anna.start();

        assertAllHave("docs=folder, docs/draft=#7, docs/notes=#2, new=#5, readme=#4");
    }

    @Test
    void after_a_restore_of_the_tracker_no_file_replaces_one_that_its_author_has_never_had() {
        team.write(ben, "readme");
        workAlone(ben);
        ben.kill();
        SimulatedTracker.Backup backup = team.tracker.backUp();
        team.write(anna, "readme");
        waitAMinute();
        team.tracker.restore(backup);
        ben.start();
        waitAMinute();

        assertThat(folderOf(ben)).contains("=#4", "=#5").isEqualTo(folderOf(anna));
    }

    @Test
    void deleting_a_file_of_a_lost_version_does_not_delete_what_the_restored_tracker_has() {
        SimulatedTracker.Backup backup = team.tracker.backUp();
        team.write(anna, "readme");
        workAlone(anna);
        team.delete(anna, "readme");
        team.tracker.restore(backup);

        assertAllHave(DOCS + "readme=#3");
    }

    @Test
    void a_restored_folder_gets_its_missing_and_outdated_files_and_keeps_other_differences_as_copies() {
        SortedMap<String, PathEntry> backup = ben.disk.entries();
        backup.remove("docs/notes");
        team.write(anna, "readme");
        team.settle();
        ben.kill();
        ben.disk.restore(backup);
        team.write(ben, "docs/draft");
        ben.start();

        assertAllHave("docs=folder, docs/draft=#1, docs/draft (conflict from ben)=#5, docs/notes=#2, readme=#4");
    }

    @Test
    void a_restored_folder_is_not_said_to_keep_all() {
        assertThat(ben.replica.keepsAll()).isTrue();

        ben.disk.restore(Map.of());

        assertThat(ben.replica.keepsAll()).isFalse();
    }

    @Test
    void a_restored_table_repeats_no_deletion() {
        ben.kill();
        MemoryStorage backup = ben.storage.copy();
        ben.start();
        team.delete(anna, "readme");
        team.settle();
        ben.forgetHome(backup);
        team.rollBack(anna);
        team.tracker.prune(0);
        anna.history.put(((PathEntry.File) team.tracker.head().find("readme")).content(), Set.of("readme"));
        ben.start();

        assertAllHave(DOCS + "readme=#3");
    }

    @Test
    void a_large_deletion_is_held_by_itself_until_all_of_it_is_taken_back() {
        addPhotos();
        String before = tag();
        team.delete(anna, "photos");
        team.settle();
        for (int number = 0; number < 300; number++)
            team.put(anna, "photos/" + number, team.tracker.head().find("photos/" + number));
        team.now = team.now.plus(Duration.ofDays(1));
        team.write(anna, "zebra");
        waitAMinute();
        assertThat(folderOf(ben)).isEqualTo(before + ", zebra=#604");
        assertThat(anna.table.count(Obstacle.OfPlan.HELD_DELETION)).isEqualTo(300);

        anna.replica.takeBackDeletions("");
        assertAllHave(before + ", zebra=#604");
    }

    @Test
    void small_deletions_add_up_and_spread_once_they_are_confirmed() {
        addPhotos();
        for (int number = 0; number < 600; number++) {
            team.delete(anna, "photos/" + number);
            if (number % 200 == 199) team.settle();
        }
        assertThat(ben.disk.subtree("photos")).hasSize(1 + 200);

        anna.replica.confirmDeletions();
        assertAllHave(DOCS + "photos=folder, readme=#3");
    }

    @Test
    void emptying_the_folder_is_held() {
        Stream.of("docs", "readme").forEach(path -> team.delete(anna, path));
        team.settle();

        assertThat(folderOf(ben)).isEqualTo(DOCS + "readme=#3");
        assertThat(anna.table.count(Obstacle.OfPlan.HELD_DELETION)).isEqualTo(3);
    }

    private void letBenTakeOnlyTheDocs() {
        ben.select(new PathSelection(List.of("docs"), List.of()));
        team.settle();
        anna.report();
        ben.findKeeper();
        ben.narrow();
        team.settle();
        assertThat(folderOf(ben)).doesNotContain("readme");
    }

    @Test
    void a_part_is_not_empty_while_its_last_file_waits_to_be_hashed() {
        letBenTakeOnlyTheDocs();
        team.write(ben, "docs/draft");
        ben.disk.set("docs/draft", SimulatedDisk.Trouble.UNFINISHED);
        team.delete(ben, "docs/notes");
        team.settle();

        assertThat(folderOf(anna)).isEqualTo("docs=folder, docs/draft=#1, readme=#3");
    }

    @Test
    void emptying_a_part_is_held_although_files_outside_it_remain() {
        team.write(anna, ScanOptions.IGNORE_FILE);
        letBenTakeOnlyTheDocs();
        team.write(ben, "remarks");
        team.settle();
        team.delete(ben, "docs");
        team.settle();

        assertThat(waitingFor(ben, Obstacle.OfPlan.HELD_DELETION)).containsExactly("docs/draft", "docs/notes");
        assertThat(folderOf(anna)).contains(DOCS);
    }

    @Test
    void emptying_a_part_is_held_although_a_formerly_ignored_file_remains() {
        team.write(anna, ScanOptions.IGNORE_FILE);
        letBenTakeOnlyTheDocs();
        team.write(ben, "docs/tmp");
        team.delete(anna, ScanOptions.IGNORE_FILE);
        team.settle();
        Stream.of("docs/draft", "docs/notes").forEach(path -> team.delete(ben, path));
        team.settle();

        assertThat(waitingFor(ben, Obstacle.OfPlan.HELD_DELETION)).containsExactly("docs/draft", "docs/notes");
    }

    @Test
    void receivers_hold_the_large_deletion_of_a_version_that_no_sync_has_checked() {
        addPhotos();
        String before = tag();
        team.tracker.push("dora", Map.of("readme", team.tracker.head().find("readme")), /* isRollback= */ false);
        team.settle();
        assertThat(folderOf(ben)).isEqualTo(before);

        ben.replica.confirmDeletions();
        team.settle();
        assertThat(folderOf(ben)).isEqualTo("readme=#3");

        team.rollBack(anna);
        assertAllHave(before);
    }

    @Test
    void the_cost_of_a_save_does_not_follow_the_number_of_files() {
        long among3 = readsOfASave();
        addPhotos();

        assertThat(readsOfASave()).isLessThan(among3 + 10);
    }

    /** Leaves out the tests' own look at whole tables. */
    private long readsOfASave() {
        long before = anna.storage.reads + ben.storage.reads;
        team.write(anna, "docs/draft");
        ben.replica.tagMayHaveMoved();
        for (SimulatedMachine machine : List.of(anna, ben)) {
            boolean isBusy = true;
            while (isBusy) {
                isBusy = machine.hearEvents();
                isBusy |= machine.finishReads();
                isBusy |= machine.finishFetches();
                isBusy |= machine.step();
            }
        }
        assertThat(folderOf(ben)).isEqualTo(folderOf(anna));
        long reads = anna.storage.reads + ben.storage.reads - before;
        team.settle();
        return reads;
    }

    private void addPhotos() {
        for (int number = 0; number < 600; number++) team.write(anna, "photos/" + number);
        team.settle();
    }
}
