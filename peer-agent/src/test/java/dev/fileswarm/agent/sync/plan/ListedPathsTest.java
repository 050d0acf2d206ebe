package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All have {@code docs/tmp}, the write 4, and then an ignore file names {@code tmp}. */
class ListedPathsTest extends TeamFixture {
    private static final String LINE = ScanOptions.IGNORE_FILE;
    private static final String FILE = "docs/tmp";

    ListedPathsTest() {
        team.write(anna, FILE);
        team.settle();
    }

    private void assertEachKeeps(int annas, int bens, int carls) {
        team.settle();
        assertThat(tag()).as(team::story).doesNotContain("tmp");
        assertThat(List.of(anna, ben, carl))
                .as(team::story)
                .map(machine -> SimulatedTeam.describe(machine.disk.entries().get(FILE)))
                .containsExactly("#" + annas, "#" + bens, "#" + carls);
    }

    @Test
    void the_line_and_the_removal_share_a_version_and_later_writes_stay_local() {
        int versions = team.tracker.chain.size();
        team.write(anna, LINE);
        team.write(anna, FILE);
        team.settle();
        team.write(ben, FILE);

        assertEachKeeps(6, 7, 4);
        assertThat(team.tracker.chain).hasSize(versions + 1);
        team.assertAllIsWell();
    }

    @Test
    void a_write_stays_local_although_the_event_for_the_line_is_lost() {
        team.write(anna, FILE);
        anna.hearEvents();
        anna.step();
        team.write(anna, LINE);
        anna.disk.events.clear();

        assertEachKeeps(5, 4, 4);
        assertThat(tag()).contains(LINE);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void a_member_that_was_offline_keeps_its_file_while_the_line_cannot_be_fetched(boolean isEdited, boolean isPruned) {
        ben.kill();
        team.write(anna, LINE);
        team.settle();
        if (isEdited) team.write(ben, FILE);
        if (isPruned) team.tracker.prune(0);
        List.of(anna, carl).forEach(SimulatedMachine::kill);
        ben.start();
        team.write(ben, "news");
        team.settle();
        assertThat(tag()).contains("news");
        List.of(anna, carl).forEach(SimulatedMachine::start);

        assertEachKeeps(4, isEdited ? 6 : 4, 4);
        team.assertAllIsWell();
    }

    @Test
    void when_the_line_goes_each_copy_waits_for_its_own_user() {
        carl.kill();
        team.write(anna, LINE);
        team.settle();
        team.write(anna, FILE);
        team.write(ben, FILE);
        team.settle();
        team.delete(anna, LINE);
        team.settle();
        carl.start();

        assertEachKeeps(6, 7, 4);
        for (SimulatedMachine writer : List.of(anna, ben))
            assertThat(waitingFor(writer, Obstacle.OfPlan.WAS_IGNORED)).containsExactly(FILE);

        anna.replica.confirmFormerlyIgnored();
        team.settle();
        assertThat(tag()).contains("docs/tmp=#6").doesNotContain("#7");
        assertThat(folderOf(ben)).contains("docs/tmp=#6, docs/tmp (conflict, ben)=#7");
    }

    @Test
    void a_member_that_still_has_the_line_does_not_remove_what_a_colleague_has_allowed() {
        team.write(anna, LINE);
        team.settle();
        team.delete(anna, LINE);
        workAlone(anna);
        anna.replica.confirmFormerlyIgnored();
        workAlone(anna);

        assertAllHave("docs=folder, docs/draft=#1, docs/notes=#2, docs/tmp=#4, readme=#3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_move_of_the_folder_does_not_take_a_write_past_the_line(boolean isOwnMove) {
        team.write(anna, "tmp/x");
        team.settle();
        if (!isOwnMove) {
            team.move(ben, "tmp", "open");
            workAlone(ben);
        }
        team.write(anna, LINE);
        team.write(anna, "tmp/x");
        anna.disk.events.clear();
        if (isOwnMove) team.move(anna, "tmp", "open");
        team.settle();

        assertThat(tag()).as(team::story).doesNotContain("#7");
        assertThat(waitingFor(anna, Obstacle.OfPlan.WAS_IGNORED)).contains("open/x");
    }

    @Test
    void a_large_folder_leaves_the_tag_without_a_hold_and_counts_as_no_deletion() {
        IntStream.rangeClosed(0, team.limits.files()).forEach(number -> team.write(anna, "tmp/" + number));
        team.settle();
        team.write(anna, LINE);
        team.settle();
        team.delete(anna, "readme");

        assertEachKeeps(4, 4, 4);
        assertThat(tag()).doesNotContain("readme");
        assertThat(ben.disk.contents("tmp")).hasSize(team.limits.files() + 1);
    }

    @Test
    void the_line_of_a_member_that_takes_a_part_removes_entries_outside_the_part() {
        team.write(anna, "other/tmp");
        ben.select(new PathSelection(List.of("docs"), List.of()));
        team.settle();
        List.of(anna, carl).forEach(SimulatedMachine::kill);
        team.write(ben, LINE);
        team.settle();

        assertThat(tag()).doesNotContain("tmp");
    }

    @Test
    void the_line_of_a_reader_stops_updates_on_its_own_machine_until_it_may_publish_the_line() {
        team.write(carl, LINE);
        team.write(carl, FILE);
        team.write(anna, FILE);
        team.settle();
        assertThat(tag()).contains("docs/tmp=#7");
        assertThat(folderOf(carl)).contains("docs/tmp=#6").doesNotContain("conflict");
        assertThat(carl.table.hasSelected()).isTrue();

        team.setRole(carl, true);
        assertEachKeeps(7, 7, 6);
    }

    @Test
    void a_start_removes_the_entries_that_a_line_has_named_all_along() {
        team.running().toList().forEach(SimulatedMachine::kill);
        PathEntry.File line = team.write(anna, LINE);
        Map<String, PathEntry> entries = new HashMap<>(team.tracker.head().entries());
        entries.put(LINE, line);
        team.tracker.push("anna", entries, /* isRollback= */ false);
        team.machines.forEach(SimulatedMachine::start);

        assertEachKeeps(4, 4, 4);
    }

    @Test
    void an_ignore_file_that_cannot_be_used_stops_synced_files_too() {
        anna.hasUnreadableRules = true;
        team.write(anna, FILE);
        team.settle();

        assertThat(tag()).contains("docs/tmp=#4");
        assertThat(anna.table.get("docs").waiting().detail()).isEqualTo("cannot use the ignore file");
    }

    @Test
    void a_new_folder_waits_while_it_is_filled_since_its_ignore_file_may_come_last() {
        Set<String> filling = new HashSet<>(Set.of("app"));
        anna.replica = new Replica(
                new Member("anna", anna.table, anna, anna, anna, team.limits, () -> team.now, filling::contains),
                Replica.Role.WRITER);
        List.of("app/tmp/x", "app/main", "news").forEach(path -> team.write(anna, path));
        team.settle();
        assertThat(tag()).contains("news").doesNotContain("app");

        team.write(anna, LINE);
        filling.clear();
        anna.replica.retry(Obstacle.OfPlan.FILLING);
        team.settle();

        assertThat(folderOf(ben)).contains("app/main").doesNotContain("app/tmp");
    }
}
