package dev.fileswarm.agent.cli.command.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.service.RolloutSnapshot;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.Subscriber;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Instant;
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
            "released",
            0,
            Instant.EPOCH,
            100_000_000,
            1,
            false,
            2,
            new Rollout.Counts(0, 0, 2, 0, 0, 0),
            0,
            List.of(),
            2,
            "running");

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
                .containsExactly("ben: downloading", "cleo: downloading", "anna/model v1: released, 0 of 2 live");
    }

    private Subscriber downloading(String name, long bytesPerSecond) {
        return new Subscriber(
                new PeerName(name),
                "downloading",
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
                null);
    }
}
