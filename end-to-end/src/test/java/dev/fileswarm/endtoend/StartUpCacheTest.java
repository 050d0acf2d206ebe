package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class StartUpCacheTest {
    @Test
    void a_collector_of_ones_own_choice_takes_the_place_of_the_launchers(@TempDir Path folder) {
        String out = Fileswarm.at(folder)
                .with("FILESWARM_JAVA_OPTS", "-XX:+UseG1GC -Xlog:gc")
                .run("id", "--help")
                .expect(0)
                .out();

        assertThat(out).contains("Using G1");
    }

    @Test
    @EnabledIfSystemProperty(
            named = "fileswarm.preparation",
            matches = "train",
            disabledReason = "needs the trained caches of -Plong")
    void a_command_reads_no_library_from_its_jar(@TempDir Path folder) {
        String loaded = Fileswarm.at(folder)
                .with("FILESWARM_JAVA_OPTS", "-Xlog:class+load")
                .run("--version")
                .expect(0)
                .out();

        assertThat(loaded).contains("picocli.CommandLine source: shared objects file");
        assertThat(loaded.lines())
                .noneMatch(line -> line.contains("source: file:")
                        && line.contains("/lib/")
                        && !line.contains("fileswarm-agent.jar"));
    }
}
