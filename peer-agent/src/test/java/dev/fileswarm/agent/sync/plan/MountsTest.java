package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.Obstacle;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ben has a disk at {@code docs/usb}, with the file {@code photo}. It hides the local file {@code hidden}. */
class MountsTest extends TeamFixture {
    private static final String USB = "docs/usb";
    private static final String DOCS = "docs=folder, docs/draft=#1, docs/notes=#2, docs/usb=folder, ";
    private static final String ALL = DOCS + "docs/usb/photo=#5, readme=#3";

    MountsTest() {
        team.write(ben, USB + "/hidden");
        ben.disk.mount(USB, ben.disk.format("stick", Map.of()));
        team.write(ben, USB + "/photo");
        team.settle();
        assertThat(ben.replica.acceptDisk(USB, /* deletesMissing= */ false)).isTrue();
        assertAllHave(ALL);
    }

    @Test
    void the_paths_of_a_disk_that_is_away_wait_until_it_is_back_and_the_rest_goes_on() {
        SimulatedDisk.Removable stick = ben.disk.unmount();
        team.write(ben, "readme");
        team.write(anna, USB + "/new");
        waitAMinute();
        assertThat(tag()).isEqualTo(DOCS + "docs/usb/new=#7, docs/usb/photo=#5, readme=#6");
        assertThat(folderOf(ben)).isEqualTo(DOCS + "docs/usb/hidden=#4, readme=#6");
        assertThat(waitingFor(ben, Obstacle.OfDisk.DISK_CHANGED)).containsExactly(USB);

        ben.disk.mount(USB, stick);
        assertAllHave(DOCS + "docs/usb/new=#7, docs/usb/photo=#5, readme=#6");
    }

    @Test
    void what_was_changed_on_the_disk_before_it_went_counts_when_it_is_back() {
        team.write(ben, USB + "/new");
        team.delete(ben, USB + "/photo");
        ben.hearEvents();
        SimulatedDisk.Removable stick = ben.disk.unmount();
        team.settle();
        assertThat(tag()).isEqualTo(ALL);
        assertThat(ben.replica.keepsAll()).isFalse();

        ben.disk.mount(USB, stick);
        assertAllHave(DOCS + "docs/usb/new=#6, readme=#3");
    }

    @ParameterizedTest
    @ValueSource(strings = {USB, "docs"})
    void a_disk_is_also_away_if_its_mount_point_is_gone(String deleted) {
        ben.disk.unmount();
        team.delete(ben, deleted);
        ben.kill();
        ben.start();
        waitAMinute();

        assertThat(tag()).contains("docs/usb/photo=#5");
        assertThat(waitingFor(ben, Obstacle.OfDisk.DISK_CHANGED)).containsExactly(USB);
    }

    @ParameterizedTest
    @CsvSource({"false, 'docs/usb/photo=#5, '", "true, ''"})
    void another_disk_waits_for_an_answer(boolean deletesMissing, String photo) {
        ben.disk.unmount();
        ben.disk.mount(USB, ben.disk.format("other", Map.of()));
        team.write(ben, USB + "/foreign");
        waitAMinute();
        assertThat(tag()).isEqualTo(ALL);

        ben.replica.acceptDisk(USB, deletesMissing);
        assertAllHave(DOCS + "docs/usb/foreign=#6, " + photo + "readme=#3");
    }

    @Test
    void nothing_is_placed_on_a_disk_that_has_just_come() {
        anna.disk.mount("docs", anna.disk.format("foreign", Map.of()));
        team.write(ben, "docs/new");
        workAlone(ben);
        anna.replica.tagMayHaveMoved();
        anna.step();
        anna.finishFetches();
        anna.step();

        assertThat(anna.disk.unmount().nodes()).containsOnlyKeys("");
        assertAllHave(ALL.replace("docs/notes", "docs/new=#6, docs/notes"));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void a_mount_point_follows_the_move_of_a_folder_above_it(boolean isByBen, boolean isMounted) {
        SimulatedDisk.Removable stick = isMounted ? null : ben.disk.unmount();
        team.move(isByBen ? ben : anna, "docs", "papers");
        team.settle();
        assertThat(tag()).isEqualTo(ALL.replace("docs", "papers"));

        if (!isMounted) ben.disk.mount("papers/usb", stick);
        assertAllHave(ALL.replace("docs", "papers"));
        assertThat(waitingFor(ben, Obstacle.OfDisk.DISK_CHANGED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_mount_points_of_a_former_record_are_taken_over(boolean isMounted) {
        ben.table.update(state -> state.with(state.folder().mounting(Map.of(), /* areAll= */ false)));
        ben.table.commit(/* isDurable= */ true);
        ben.kill();
        ben.formerMountPoints = List.of(USB);
        if (!isMounted) ben.disk.unmount();
        ben.start();
        team.settle();

        assertThat(tag()).isEqualTo(ALL);
        assertThat(waitingFor(ben, Obstacle.OfDisk.DISK_CHANGED)).hasSize(isMounted ? 0 : 1);
    }
}
