package dev.fileswarm.agent.cli.command.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.RolloutStatus;
import dev.fileswarm.protocol.rollout.State;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RolloutDisplayTest {
    private static final Rollout ROLLOUT = new Rollout(
            new PeerName("anna"),
            new ArtifactName("model"),
            "latest",
            1,
            1,
            null,
            null,
            false,
            null,
            null,
            false,
            null,
            false,
            Phase.RELEASED,
            false,
            0,
            Instant.EPOCH,
            100_000_000,
            1,
            false,
            2,
            new Rollout.Counts(0, 0, 2, 0, 0, 0, 0),
            0,
            List.of(),
            2,
            RolloutStatus.RUNNING,
            null,
            null,
            false,
            false);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long seconds;

    @Test
    void a_log_gets_the_rate_and_time_left_of_the_slowest_subscriber_on_stderr() {
        Output output = Output.of(
                new CommandLineRunner(Path.of("")).surroundings(out, err),
                new GlobalOptions(),
                () -> TimeUnit.SECONDS.toNanos(seconds));
        RolloutDisplay display = new RolloutDisplay(output, false);

        for (; seconds <= 12; seconds++)
            display.update(new RolloutSnapshot(
                    ROLLOUT, List.of(downloading("ben", 2_000_000), downloading("cleo", 1_000_000))));

        assertThat(err.toString(UTF_8).lines())
                .containsExactly("fileswarm: cleo: downloading, 10%, 1.0 MB/s, 1:30 left (the slowest of 2)");
        assertThat(out.toString(UTF_8).lines())
                .containsExactly("ben: downloading", "cleo: downloading", "anna/model:v1: released, 0 of 2 live");
    }

    @Test
    void attached_programs_are_named_on_one_printable_line_outside_a_pipes_table() {
        Output output =
                Output.of(new CommandLineRunner(Path.of("")).surroundings(out, err), new GlobalOptions(), () -> 0);
        List<Attachments.Item> pods =
                new ArrayList<>(Collections.nCopies(9, new Attachments.Item("a", 1L, false, false)));
        pods.add(new Attachments.Item("pod\n\u001b[2J", 2L, true, true));
        Subscriber node = downloading("ben", 1, new Attachments(25, pods, true, false, false));

        new RolloutDisplay(output, false).print(new RolloutSnapshot(ROLLOUT, List.of(node)), false);

        assertThat(out.toString(UTF_8)).doesNotContain("pod");
        assertThat(err.toString(UTF_8))
                .hasLineCount(1)
                .contains("ben: attached: pod", "v2 (hook failed), a v1 (no hook)", "15 more")
                .doesNotContain("\u001b");
    }

    @Test
    void a_terminal_lists_a_machines_own_server_only_if_it_has_failed() {
        Output output =
                Output.of(new CommandLineRunner(Path.of("")).onTerminal().surroundings(out, err), new GlobalOptions());
        Long live = downloading("ben", 1).liveVersion();

        for (boolean hasFailed : List.of(false, true)) {
            var server = new Attachments.Item("server", live, true, hasFailed);
            Subscriber ben = downloading("ben", 1, new Attachments(1, List.of(server), true, false, false));
            new RolloutDisplay(output, false).print(new RolloutSnapshot(ROLLOUT, List.of(ben)), false);

            assertThat(out.toString(UTF_8).contains("attached: server")).isEqualTo(hasFailed);
        }
    }

    @Test
    void the_failure_of_a_server_is_not_called_that_of_a_hook() {
        Output output = Output.of(new CommandLineRunner(Path.of("")).surroundings(out, err), new GlobalOptions());
        var server = new Attachments(1, List.of(new Attachments.Item("server", 1L, true, true)), true, false, false);

        new RolloutDisplay(output, false)
                .finish(new RolloutSnapshot(ROLLOUT, List.of(downloading("ben", 1, server, Health.healthy(1)))));

        assertThat(err.toString(UTF_8)).contains("server v1 (failed)");
    }

    @Test
    void a_retry_is_advised_only_for_a_machine_that_will_not_return() {
        Output output =
                Output.of(new CommandLineRunner(Path.of("")).surroundings(out, err), new GlobalOptions(), () -> 0);
        Subscriber canary = new Subscriber(
                new PeerName("ben"),
                State.OFFLINE,
                false,
                true,
                true,
                true,
                null,
                0L,
                0L,
                0L,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);

        new RolloutDisplay(output, false).update(new RolloutSnapshot(ROLLOUT, List.of(canary)));

        assertThat(err.toString(UTF_8))
                .containsSubsequence("ben went offline", "the rollout waits", "will not return", "rollout retry");
    }

    private Subscriber downloading(String name, long bytesPerSecond) {
        return downloading(name, bytesPerSecond, null);
    }

    private Subscriber downloading(String name, long bytesPerSecond, Attachments attachments) {
        return downloading(name, bytesPerSecond, attachments, null);
    }

    private Subscriber downloading(String name, long bytesPerSecond, Attachments attachments, Health health) {
        return new Subscriber(
                new PeerName(name),
                State.DOWNLOADING,
                true,
                true,
                false,
                false,
                null,
                seconds * bytesPerSecond,
                ROLLOUT.size(),
                bytesPerSecond,
                null,
                null,
                null,
                null,
                null,
                null,
                attachments,
                health);
    }
}
