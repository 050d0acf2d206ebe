package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/guides/sync-a-folder.md through a real tracker, whose events and readers the agent's own tests only imitate. */
@Tag("slow")
class SyncGuideTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/sync-a-folder.md");

    @Test
    void every_command_does_what_the_page_shows(@TempDir Path folder) throws IOException {
        try (Network network = Network.start(folder)) {
            Path annas = network.folder("anna-files/paper");
            Files.writeString(annas.resolve("draft.md"), "Title\n");
            Files.writeString(Files.createDirectory(annas.resolve("figures")).resolve("plot.svg"), "plot");
            network.peers("anna", "ben", "carl", "vault");

            for (PageStep step : PageStep.parse(Files.readString(PAGE), "")) {
                step.check(network.home(step.machine()), network.folder(step.machine() + "-files"));
                if (step.command().endsWith("--with ben"))
                    network.home("carl")
                            .run("sync", folder.resolve("uninvited").toString(), "anna/paper")
                            .expect(3);
            }

            assertThat(folder.resolve("uninvited")).doesNotExist();
            assertThat(network.folder("vault-files").resolve("paper/draft.md")).hasContent("Title by Anna");
            assertThat(network.folder("carl-files").resolve("paper/figures/plot.svg"))
                    .hasContent("plot");
        }
    }
}
