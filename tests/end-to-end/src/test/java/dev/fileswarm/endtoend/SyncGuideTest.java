package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/guides/sync-a-folder.md through a real tracker, whose events and readers the agent's own tests only imitate. */
@Tag("slow")
@Tag("sync")
@Tag("story")
class SyncGuideTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/sync-a-folder.md");

    @Test
    void every_command_does_what_the_page_shows(@TempDir Path folder) throws IOException {
        try (Network network = Network.start(folder)) {
            Path annas = network.folder("anna-files/paper");
            Files.writeString(annas.resolve("draft.md"), "Title\n");
            Files.writeString(Files.createDirectory(annas.resolve("figures")).resolve("plot.svg"), "plot");
            network.peers("anna", "ben", "carl", "vault");

            // The page's Tuesday stands for the moment before Ben pauses and spoils the draft.
            Instant tuesday = Instant.EPOCH;
            String page = Files.readString(PAGE).replace("--at tuesday", "--at ${tuesday}");
            for (PageStep step : PageStep.parse(page, "")) {
                if (step.command().startsWith("fileswarm pause ")) tuesday = Instant.now();
                step.with("tuesday", tuesday.toString())
                        .check(network.home(step.machine()), network.folder(step.machine() + "-files"));
                if (step.command().endsWith("--with ben"))
                    network.home("carl")
                            .run("sync", folder.resolve("uninvited").toString(), "anna/paper")
                            .expect(3);
            }

            Path vaults = network.folder("vault-files").resolve("paper");
            Path carls = network.folder("carl-files").resolve("paper");
            assertThat(folder.resolve("uninvited")).doesNotExist();
            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(() -> assertThat(vaults.resolve("draft.md")).hasContent("Title by Anna"));
            assertThat(vaults.resolve("figures/plot.svg")).hasContent("plot");
            assertThat(carls.resolve("draft.md")).exists();
            assertThat(carls.resolve("figures/plot.svg")).doesNotExist();
        }
    }
}
