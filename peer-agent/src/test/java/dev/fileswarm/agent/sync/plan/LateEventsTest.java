package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.PathEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ben saves an ignored file, and a colleague's change that would expose it arrives before the file's event. */
class LateEventsTest extends TeamFixture {
    private void saveUnnoticed(String path) {
        team.write(ben, path);
        ben.disk.events.clear();
    }

    private void notice(String path) {
        team.settle();
        ben.disk.events.add(path);
        team.settle();
    }

    @Test
    void it_stays_local_when_the_ignore_file_goes() {
        team.write(anna, ScanOptions.IGNORE_FILE);
        team.settle();
        saveUnnoticed("docs/tmp");
        team.delete(anna, ScanOptions.IGNORE_FILE);
        notice("docs/tmp");

        assertThat(tag()).doesNotContain("tmp");
        assertThat(waitingFor(ben, Obstacle.OfPlan.WAS_IGNORED)).containsExactly("docs/tmp");
    }

    @Test
    void it_stays_local_although_the_event_for_its_pattern_is_late_too() {
        saveUnnoticed("docs/_private");
        ben.hasStaleRules = true;
        team.write(anna, "docs/" + ScanOptions.IGNORE_FILE);
        team.settle();

        assertThat(folderOf(ben)).contains(ScanOptions.IGNORE_FILE);
        assertThat(tag()).doesNotContain("_private");
    }

    @Test
    void it_stays_local_when_its_folder_moves() {
        team.write(anna, "a/plan");
        team.settle();
        saveUnnoticed("a/secret");
        team.move(anna, "a", "b");
        notice("b/secret");

        assertThat(tag()).contains("b/plan").doesNotContain("secret");
        assertThat(waitingFor(ben, Obstacle.OfPlan.WAS_IGNORED)).containsExactly("b/secret");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void it_gets_a_local_conflict_name_when_the_colleague_publishes_its_name(boolean hasUnreadableRules) {
        team.write(anna, "b/secret");
        ben.holdUp(true);
        team.put(ben, "a", PathEntry.FOLDER);
        team.settle();
        saveUnnoticed("a/secret");
        team.move(anna, "b", "a");
        ben.hasUnreadableRules = hasUnreadableRules;
        team.settle();
        ben.hasUnreadableRules = false;
        ben.holdUp(false);
        ben.replica.lookAtAll();
        notice("a/secret");

        assertThat(folderOf(ben)).contains("a/secret (conflict, ben)=#5");
        assertThat(tag()).doesNotContain("#5");
    }
}
