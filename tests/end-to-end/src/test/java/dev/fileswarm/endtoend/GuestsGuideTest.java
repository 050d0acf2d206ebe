package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that docs/guides/guests.md shows behind a prompt. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("gateway")
@Tag("story")
class GuestsGuideTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/guests.md");
    private static final Pattern LINK = Pattern.compile("(?m)^http://\\S+/links/\\S+");

    @Test
    void every_command_does_what_the_page_shows(Tracker tracker, @TempDir Path folder) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            Path annas = network.folder("host-anna-files");
            Path guests = network.folder("guest-files");
            Files.writeString(Files.createDirectory(annas.resolve("survey")).resolve("results.csv"), "results");
            Files.writeString(guests.resolve("scan.pdf"), "scan");
            network.peer("host-anna");

            String link = "";
            for (PageStep step : PageStep.parse(Files.readString(PAGE), "host-")) {
                Matcher printed = LINK.matcher(step.with("link", link)
                        .check(network.home(step.machine()), network.folder(step.machine() + "-files")));
                if (printed.find()) link = printed.group();
            }

            assertThat(guests.resolve("results.csv")).hasContent("results");
            try (ZipFile zip = new ZipFile(guests.resolve("survey.zip").toFile())) {
                assertThat(zip.getInputStream(zip.getEntry("survey/results.csv")))
                        .hasContent("results");
            }
            assertThat(annas.resolve("incoming/scan.pdf")).hasContent("scan");
            new PageStep("guest", "curl -s -o /dev/null -w '%{http_code}' " + link, "403")
                    .check(network.home("guest"), guests);
        }
    }
}
