package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.tracker.TestPeer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script for CI jobs in docs/reference/rest-api.md. */
@Tag("slow")
@Tag("rollouts")
class WatchScriptTest extends RolloutFixture {
    private static final String FIRST_WORD = "artifact=ann/model";

    @ParameterizedTest
    @CsvSource({"live, 0, ''", "failed, 1, 'WEB: no \"space\" left'"})
    @Timeout(60)
    void the_script_exits_with_the_outcome(String state, int status, String output) throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v curl && command -v jq")
                                .start()
                                .waitFor()
                        == 0,
                "needs curl and jq");
        TestPeer web = subscriber("web");
        start(6, Map.of()).report(web, "live");
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", script()).redirectErrorStream(true);
        bash.environment().putAll(Map.of("api", tracker().url() + "/api/v1", "token", ann.token(), "no_proxy", "*"));
        Process job = bash.start();
        try {
            start(7, Map.of()).report(web, state, "reason", "no \"space\" left");

            assertThat(job.waitFor()).isEqualTo(status);
            assertThat(job.inputReader(StandardCharsets.UTF_8).readAllAsString().strip())
                    .isEqualTo(output.replace("WEB", web.name()));
        } finally {
            job.destroy();
        }
    }

    private String script() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "rest-api.md"));
        int start = page.indexOf(FIRST_WORD);
        return "artifact=" + ann.name() + "/model"
                + page.substring(start + FIRST_WORD.length(), page.indexOf("```", start));
    }
}
