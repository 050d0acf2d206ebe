package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathInsideArtifactTest {
    @ParameterizedTest
    @ValueSource(strings = {"get", "ls"})
    void a_path_after_a_reference_suggests_include(String command, @TempDir Path folder) throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner ben = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            ben.run("register", "ben");

            assertThat(ben.run(command, "anna/x:v2/sub/file").err()).contains("anna/x:v2 --include /sub/file");
        }
    }
}
