package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;

/** Today's agent serves and applies the patch that a release made. See tests/compatibility/models.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.FIFTH)
class ReleasedPatchTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;

    @BeforeEach
    void restore() throws Exception {
        cluster = new ReleasedCluster(release, folder, "pia", "quin");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    /** The patch has sparse and dense differences, and values of each width. */
    @Test
    @Needs(Ability.FILE_MODES)
    void the_stored_patch_gives_the_whole_version() {
        cluster.startAgent("pia");

        List<JsonNode> lines = cluster.run("quin", "get", "pia/weights", "--give-up-after", "30");

        // Every block differs from the base, and "bytes" counts those that the patch did not give.
        assertThat(fields(lines, "result", "bytes")).containsExactly("0");
        assertThat(lines.getLast().required("wireBytes").asLong()).isBetween(1L, 20_000L);
        cluster.run("quin", "verify", "weights", "pia/weights:v2");
    }
}
