package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that docs/guides/share-files.md shows behind a machine's prompt. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("offers")
@Tag("story")
class ShareFilesGuideTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/share-files.md");
    private static final List<String> ANNAS_FILES = List.of(
            "survey.csv",
            "appraisal.pdf",
            "notes/index.md",
            "notes/lab/centrifuge.md",
            "paper/draft.md",
            "slides/talk.md");

    @Test
    void every_command_does_what_the_page_shows(Tracker tracker, @TempDir Path folder) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            for (String name : ANNAS_FILES) {
                Path file = network.folder("guide-anna-files").resolve(name);
                Files.createDirectories(file.getParent());
                Files.writeString(file, name + "\n");
            }
            network.peers("guide-anna", "guide-ben", "guide-vault");

            for (PageStep step : PageStep.parse(Files.readString(PAGE), "guide-"))
                step.check(network.home(step.machine()), network.folder(step.machine() + "-files"));

            Path downloads = folder.resolve("guide-ben-files/Downloads");
            for (String name : List.of("survey.csv", "appraisal.pdf", "notes/index.md", "slides/talk.md"))
                assertThat(downloads.resolve(name)).hasContent(name);
            assertThat(downloads.resolve("centrifuge.md")).hasContent("notes/lab/centrifuge.md");
            assertThat(folder.resolve("guide-anna-files/paper/draft.md")).hasContent("paper/draft.md");
            network.home("guide-ben").awaitInbox("only you can read this");
        }
    }
}
