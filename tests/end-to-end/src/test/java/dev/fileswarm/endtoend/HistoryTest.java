package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** History through a real tracker. The agent's own tests have its rules. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("history")
@Tag("story")
class HistoryTest {
    @Test
    void a_colleague_restores_a_deleted_file_that_only_his_history_has(Tracker tracker, @TempDir Path folder)
            throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            network.peers("history-anna", "history-ben");
            Fileswarm anna = network.home("history-anna");
            Fileswarm ben = network.home("history-ben");
            Path annas = network.folder("anna-files/paper");
            Path bens = network.folder("ben-files");
            Files.writeString(annas.resolve("draft.md"), "Title");
            Files.writeString(annas.resolve("notes.md"), "Notes");
            anna.run("push", annas.toString()).expect(0);
            ben.run("get", "history-anna/paper", "--into", bens.toString()).expect(0);

            Files.delete(annas.resolve("draft.md"));
            anna.run("push", annas.toString()).expect(0);
            ben.run("get", "history-anna/paper", "--into", bens.toString()).expect(0);
            anna.run("stop").expect(0);
            Path draft = bens.resolve("paper/draft.md");
            assertThat(draft).doesNotExist();

            assertThat(ben.run("versions", draft.toString()).expect(0).out()).containsPattern("v2\\s+removed");
            ben.run("get", "--history", draft.toString()).expect(0);
            assertThat(draft).hasContent("Title");
        }
    }
}
