package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sessions that the README and docs/reference/rest-api.md show. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
class ReadmeTest {
    private static final Path README = Path.of(System.getProperty("fileswarm.launcher"))
            .resolveSibling("README.md")
            .normalize();

    @TempDir
    Path folder;

    @Test
    void two_people_on_one_machine_pass_a_file_as_it_stands(Tracker tracker) throws IOException, InterruptedException {
        try (Network network = Network.join(tracker, folder)) {
            run(block(README, "./fileswarm --home /tmp/anna").replace("/tmp", folder.toString()), network);

            assertThat(folder.resolve("README.md")).hasSameBinaryContentAs(README);
        }
    }

    @Test
    void the_curl_session_runs_as_it_stands(Tracker tracker) throws IOException, InterruptedException {
        try (Network network = Network.join(tracker, folder)) {
            assertThat(run(block(README.resolveSibling("docs/reference/rest-api.md"), "api=http"), network))
                    .contains("\"status\":\"offered\"")
                    .contains("\"name\":\"abc.txt\"")
                    .contains("\"owner\":\"carol\"")
                    .doesNotContain("urn:fileswarm:problem");
        }
    }

    /** In the checkout, as the README says; the tracker alone is another. @return what it printed */
    private static String run(String session, Network network) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        "bash", "-euc", session.replace("http://127.0.0.1:8420", network.trackerUrl()))
                .directory(README.getParent().toFile())
                .redirectErrorStream(true);
        shell.environment().put("FILESWARM_NO_BUILD", "1");
        shell.environment().put(Fileswarm.JAVA_OPTIONS, Fileswarm.agentOptions());
        Process running = shell.start();
        String out = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(running.waitFor()).as(out).isZero();
        return out;
    }

    /** The fenced block that starts with this text. */
    private static String block(Path page, String start) throws IOException {
        Matcher block = Pattern.compile("```\n(" + Pattern.quote(start) + ".*?)```", Pattern.DOTALL)
                .matcher(Files.readString(page));
        assertThat(block.find())
                .as("a block in %s that starts with %s", page, start)
                .isTrue();
        return block.group(1);
    }
}
