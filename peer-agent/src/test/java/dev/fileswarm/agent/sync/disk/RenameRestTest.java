package dev.fileswarm.agent.sync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import org.junit.jupiter.api.Test;

/** How long the events of a rename wait. */
class RenameRestTest {
    private static final SyncTiming TIMING = SyncTiming.STANDARD;

    private final RecentChanges changes = new RecentChanges(TIMING);

    @Test
    void a_vanished_folder_rests_until_its_new_name_is_known() {
        changes.addVanishedFolder("docs", 7, 0);
        changes.addFolder("other", 8, 0);
        assertThat(changes.nanosToNext(0)).isEqualTo(TIMING.vanishedNanos());

        changes.addFolder("paper", 7, 0);
        assertThat(changes.take(TIMING.briefNanos())).containsExactly("docs", "other", "paper");
    }

    @Test
    void a_renamed_file_rests_since_an_editor_may_be_saving_it() {
        changes.addVanished("draft", 0);
        changes.add("draft.bak", 0);

        assertThat(changes.take(TIMING.briefNanos())).isEmpty();
        assertThat(changes.peek()).containsExactly("draft", "draft.bak");
    }

    @Test
    void no_path_is_examined_early_while_an_ignore_file_is_being_saved() {
        changes.add("secret", 0);
        changes.addVanished(ScanOptions.IGNORE_FILE, 0);

        assertThat(changes.peek()).isEmpty();
    }
}
