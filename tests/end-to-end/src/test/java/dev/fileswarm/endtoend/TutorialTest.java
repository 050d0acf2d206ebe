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

/** Runs every command that docs/tutorial.md shows behind a machine's prompt. The shared tracker stands in for Anna's. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("rollouts")
class TutorialTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/tutorial.md");

    @Test
    void every_command_does_what_the_page_shows(Tracker tracker, @TempDir Path folder) throws IOException {
        List<PageStep> steps = PageStep.parse(Files.readString(PAGE).replace("LINK", tracker.url()), "tutorial-");
        assertThat(steps).anyMatch(step -> step.command().startsWith("fileswarm rollback"));

        try (Network network = Network.join(tracker, folder)) {
            for (PageStep step : steps)
                step.check(
                        Fileswarm.inProcess(folder.resolve(step.machine())), network.folder(step.machine() + "-files"));
        }
    }
}
