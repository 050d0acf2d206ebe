package dev.fileswarm.agent.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ProgressLogTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long seconds;
    private final GlobalOptions options = new GlobalOptions();

    @Test
    void a_long_step_gets_a_line_after_ten_seconds_and_then_every_twenty() {
        assertThat(logOf(49, this::hash))
                .containsExactly(
                        "fileswarm: hashing model, 10%, 1.0 MB/s, 1:30 left, 9.5 MiB of 95.4 MiB",
                        "fileswarm: hashing model, 30%, 1.0 MB/s, 1:10 left, 28.6 MiB of 95.4 MiB");
    }

    @Test
    void a_download_is_logged() {
        var event = new AgentEvent.Progress("transferring", 1, 4, 2_000_000, 70L, List.of(), null);
        assertThat(logOf(10, output -> new AgentReporter(output).on(event)))
                .singleElement()
                .asString()
                .startsWith("fileswarm: 25%, 2.0 MB/s, 1:10 left");
    }

    @Test
    void a_step_without_a_size_is_named() {
        assertThat(logOf(10, output -> output.progress("anna/model", new StepProgress("syncing", 0, 0, 0))))
                .containsExactly("fileswarm: syncing anna/model");
    }

    @Test
    void short_tasks_are_not_logged() {
        assertThat(logOf(60, output -> {
                    hash(output);
                    if (seconds % 9 == 0) output.progress("");
                }))
                .isEmpty();
    }

    @Test
    void quiet_and_json_get_no_lines() {
        options.quiet = true;
        assertThat(logOf(60, this::hash)).isEmpty();
        options.quiet = false;
        options.json = true;
        assertThat(logOf(60, this::hash)).isEmpty();
    }

    private void hash(Output output) {
        output.progress("hashing model", seconds * 1_000_000, 100_000_000);
    }

    private List<String> logOf(int lastSecond, Consumer<Output> everySecond) {
        Output output = Output.of(
                new CommandLineRunner(Path.of("")).surroundings(out, err),
                options,
                () -> TimeUnit.SECONDS.toNanos(seconds));
        for (seconds = 0; seconds <= lastSecond; seconds++) everySecond.accept(output);
        assertThat(out.size()).isZero();
        return err.toString(UTF_8).lines().toList();
    }
}
