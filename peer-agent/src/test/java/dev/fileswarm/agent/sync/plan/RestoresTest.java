package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.FolderEvidence;
import dev.fileswarm.protocol.chain.PathEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts as a restore of Ben's folder, and what puts only its absences in doubt. */
class RestoresTest extends TeamFixture {
    private static final String DOCS = "docs=folder, docs/draft=#1, docs/notes=#2, ";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void if_the_marker_is_lost_or_touched_an_edit_keeps_its_name_and_a_missing_file_comes_back(boolean isLost) {
        ben.disk.marker =
                isLost ? SimulatedDisk.NO_MARKER : new Folder.Marker(ben.disk.marker.generations(), ben.disk.tick());
        team.write(ben, "readme");
        team.delete(ben, "docs/notes");

        assertAllHave(DOCS + "readme=#4");
        assertThat(ben.notices).containsExactly("missing [docs/notes]");
    }

    @Test
    void a_marker_that_is_deleted_just_as_it_is_written_is_lost_like_any_other() {
        ben.disk.marker = SimulatedDisk.NO_MARKER;
        ben.losesNextMarker = true;
        team.write(ben, "readme");
        team.delete(ben, "docs/notes");

        assertAllHave(DOCS + "readme=#4");
        assertThat(ben.notices).containsExactly("missing [docs/notes]");
    }

    @Test
    void a_backup_without_the_marker_reverts_nothing() {
        Map<String, SimulatedDisk.Node> backup = Map.copyOf(ben.disk.nodes);
        team.write(anna, "readme");
        team.write(ben, "docs/draft");
        team.settle();
        ben.disk.marker = SimulatedDisk.NO_MARKER;
        ben.disk.write("readme", backup.get("readme").entry()); // newer, but an earlier entry
        ben.disk.copy("docs/draft", backup.get("docs/draft")); // in no history, but older

        assertAllHave("docs=folder, docs/draft=#5, docs/draft (conflict from ben)=#1, docs/notes=#2, readme=#4");
    }

    @Test
    void a_restore_that_takes_its_time_deletes_and_reverts_nothing_and_later_deletions_count_again() {
        SimulatedDisk.Node former = ben.disk.nodes.get("readme");
        team.write(anna, "readme");
        team.settle();
        ben.disk.marker = SimulatedDisk.NO_MARKER;
        team.delete(ben, "docs/draft");
        team.settle();

        team.now = team.now.plusSeconds(8);
        ben.disk.copy("readme", former);
        team.settle();
        team.now = team.now.plusSeconds(8);
        team.delete(ben, "docs/notes");
        team.write(ben, "docs/draft");
        assertAllHave("docs=folder, docs/draft=#5, docs/notes=#2, readme=#4");

        team.passMinute();
        team.delete(ben, "docs");
        assertAllHave("readme=#4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_backup_that_is_copied_past_the_marker_is_noticed_by_its_files(boolean isInPlace) {
        Map<String, SimulatedDisk.Node> backup = new TreeMap<>(ben.disk.nodes);
        team.write(anna, "readme");
        team.write(anna, "zebra");
        team.settle();
        if (!isInPlace) List.of("docs", "readme", "zebra").forEach(ben.disk::delete);
        backup.forEach(ben.disk::copy);

        assertAllHave(DOCS + "readme=#4, zebra=#5");
    }

    @Test
    void a_restore_that_spares_the_marker_and_writes_only_the_differing_files_reverts_nothing() {
        Map<String, SimulatedDisk.Node> backup = Map.copyOf(ben.disk.nodes);
        team.write(anna, "readme");
        team.write(anna, "docs/draft");
        team.write(anna, "docs/zebra");
        team.settle();
        for (String path : List.of("readme", "docs/draft")) {
            ben.disk.delete(path);
            ben.disk.copy(path, backup.get(path));
        }
        ben.disk.delete("docs/zebra");
        assertAllHave("docs=folder, docs/draft=#5, docs/notes=#2, docs/zebra=#6, readme=#4");
        assertThat(ben.notices).containsExactly("missing [docs/draft, docs/zebra, readme]");
    }

    @Test
    void a_program_that_writes_earlier_states_anew_has_restored_nothing() {
        Map<String, SimulatedDisk.Node> former = Map.copyOf(ben.disk.nodes);
        team.write(anna, "readme");
        team.write(anna, "docs/draft");
        team.settle();
        for (String path : List.of("readme", "docs/draft"))
            ben.disk.write(path, former.get(path).entry());
        assertAllHave(DOCS + "readme=#3");
    }

    @Test
    void an_editor_that_replaces_every_file_has_restored_nothing() {
        for (String path : List.of("docs/draft", "docs/notes", "readme")) {
            team.delete(ben, path);
            team.write(ben, path);
        }

        assertAllHave("docs=folder, docs/draft=#4, docs/notes=#5, readme=#6");
        assertThat(ben.notices).isEmpty();
    }

    @Test
    void a_single_file_can_be_restored_for_everyone() {
        SimulatedDisk.Node former = ben.disk.nodes.get("readme");
        team.write(anna, "readme");
        team.settle();
        ben.disk.copy("readme", former);

        assertAllHave(DOCS + "readme=#3");
    }

    @Test
    void the_generation_changes_before_the_base_of_a_placed_file_is_committed() {
        Folder.Marker backup = ben.disk.marker;
        team.write(anna, "zebra");
        workAlone(anna);
        while (!ben.table.get("zebra").base().exists()) ben.work();
        ben.kill();
        ben.disk.delete("zebra");
        ben.disk.marker = backup;
        ben.start();

        assertAllHave(DOCS + "readme=#3, zebra=#4");
        assertThat(ben.notices).containsExactly("restored");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void a_kill_at_any_point_of_a_renewal_is_no_restore(int calls) {
        team.write(anna, "zebra");
        workAlone(anna);
        ben.callsToKill = calls;
        for (int steps = 0; steps < 10 && ben.isRunning(); steps++) ben.work();
        assertThat(ben.isRunning()).isFalse();

        assertChangesOfBenCount(", zebra=#4", 5);
    }

    @Test
    void a_marker_that_cannot_be_written_stops_nothing() {
        ben.isMarkerReadOnly = true;
        team.write(anna, "zebra");
        team.settle();
        ben.kill();

        assertChangesOfBenCount(", zebra=#4", 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 99})
    void a_marker_without_a_generation_gets_one_and_is_no_restore(int callsToKill) {
        ben.table.update(state -> state.with(FolderEvidence.NEW));
        ben.table.commit(/* isDurable= */ true);
        ben.disk.marker = new Folder.Marker(Set.of(), ben.disk.marker.stamp());
        ben.kill();
        ben.start();
        ben.callsToKill = callsToKill;
        ben.step();
        ben.kill();

        assertChangesOfBenCount("", 4);
        assertThat(ben.disk.marker.generations())
                .containsExactly(ben.table.state().folder().generation());
    }

    @Test
    void a_disk_that_numbers_its_files_anew_has_neither_been_restored_nor_swapped_its_folders() {
        ben.isRenumbering = true;
        team.write(ben, "one/twin");
        team.put(ben, "two", PathEntry.FOLDER);
        ben.disk.copy("two/twin", ben.disk.nodes.get("one/twin"));
        team.settle();
        int versions = team.tracker.chain.size();
        ben.kill();
        for (String inner : List.of("", "/twin"))
            ben.disk.nodes.put("one" + inner, ben.disk.nodes.put("two" + inner, ben.disk.nodes.get("one" + inner)));
        ben.start();
        team.settle();

        assertThat(team.tracker.chain).hasSize(versions);
        assertThat(ben.notices).isEmpty();
    }

    private void assertChangesOfBenCount(String others, int write) {
        team.write(ben, "readme");
        team.delete(ben, "docs");
        ben.start();

        assertAllHave("readme=#" + write + others);
        assertThat(ben.notices).isEmpty();
    }
}
