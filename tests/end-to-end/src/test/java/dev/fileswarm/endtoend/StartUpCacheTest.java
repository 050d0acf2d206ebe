package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedTracker.class)
@Order(0) // records the cache that speeds up the other classes
@Tag("slow")
@Tag("packaging")
class StartUpCacheTest {
    /** Without trained caches, later processes use this one, which halves their cost. It takes a tenth of the time of a full training. */
    @Test
    void a_cache_named_in_the_java_options_is_recorded_and_used(Tracker tracker, @TempDir Path folder)
            throws IOException {
        Path cache = Path.of("target", "agent.aot").toAbsolutePath();
        assumeFalse(cache.toString().contains(" "), "the launcher splits options at spaces");
        Files.deleteIfExists(cache);
        String recording = Fileswarm.agentOptions() + " -XX:-AOTRecordTraining -XX:AOTCacheOutput=" + cache;
        String using = Fileswarm.agentOptions() + " -Xlog:aot=off -Xlog:cds=off -XX:AOTCache=" + cache;
        try (Network network = Network.join(tracker, folder)) {
            network.peer("cache-source");
            Path source = network.file("cached/file", 100_000, 1).getParent();
            network.home("cache-source").run("push", source.toString()).expect(0);
            Fileswarm recorder = network.home("cache-recorder");
            recorder.run("register", "cache-recorder").expect(0);

            recorder.asProcess()
                    .with(Fileswarm.JAVA_OPTIONS, recording)
                    .run("get", "cache-source/cached", "--into", folder.toString())
                    .expect(0);

            Fileswarm.Result listed = recorder.asProcess()
                    .with(Fileswarm.JAVA_OPTIONS, using + " -Xlog:class+load")
                    .run("list");
            assertThat(listed.expect(0).out()).contains("okhttp3.OkHttpClient source: shared objects file");
        }
        if (!System.getProperty("fileswarm.preparation").equals("train")) Fileswarm.useAgentOptions(using);
    }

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
            disabledReason = "needs the trained caches of a package, or of -Plong")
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
