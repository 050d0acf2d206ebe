package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Warm commands whose agent stops while their client writes their output. */
@Needs(Ability.WARM_COMMANDS)
@Timeout(120)
@Tag("slow")
@Tag("commands")
class WarmMainTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private AgentHomes homes;
    private CommandLineRunner anna;
    private Path file;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        file = Files.writeString(folder.resolve("model"), "first");
        succeed(anna, "push", file.toString(), "--snapshot");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_finished_command_with_a_slow_reader_succeeds() {
        String out = runWarm(anna, () -> homes.stop(anna), "versions", "model");

        assertThat(out).containsOnlyOnce("latest");
    }

    @Test
    void a_get_continues_with_its_version_although_the_tag_has_moved() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        Path target = file.resolveSibling("copy");
        homes.stop(anna);
        Files.writeString(file, "second");
        Runnable meanwhile = () -> {
            homes.stop(ben);
            succeed(homes.start(anna, "anna"), "push", file.toString());
            homes.start(ben, "ben");
        };

        String out = runWarm(ben, meanwhile, "get", "anna/model", "-o", target.toString(), "--json");

        assertThat(target).hasContent("first");
        assertThat(out).containsOnlyOnce("\"type\":\"result\"");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("which has stopped; continuing");
    }

    @Test
    void a_wait_that_outlives_the_agent_reports_its_whole_timeout() {
        homes.tracker().rollouts.play(Step.of("released", "web downloading"));
        ByteArrayOutputStream out = pausingAt("downloading", () -> homes.stop(anna));

        runWarm(anna, out, "push", file.toString(), "--wait", "--timeout", "5s", "--json");

        assertThat(out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8))
                .contains("timed out after 0:05");
    }

    private String runWarm(CommandLineRunner user, Runnable beforeOutput, String... arguments) {
        ByteArrayOutputStream out = pausingAt("", beforeOutput);
        assertThat(runWarm(user, out, arguments))
                .as(err.toString(StandardCharsets.UTF_8))
                .hasValue(0);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Runs the action once, during the write that completes the text. */
    private static ByteArrayOutputStream pausingAt(String text, Runnable action) {
        return new ByteArrayOutputStream() {
            private boolean hasPaused;

            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                if (hasPaused || !toString(StandardCharsets.UTF_8).contains(text)) return;
                hasPaused = true;
                action.run();
            }
        };
    }

    private OptionalInt runWarm(CommandLineRunner user, ByteArrayOutputStream out, String... arguments) {
        Surroundings surroundings = user.surroundings(out, err);
        Path socket = new Home(user.home(), null).file(HomeFile.AGENT_SOCKET);
        OptionalInt status = OptionalInt.empty();
        // The agent declines while other tests fill the heap.
        while (status.isEmpty() && out.size() == 0)
            status = WarmMain.run(socket, Duration.ofMinutes(1), surroundings, List.of(arguments));
        return status;
    }
}
