package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code push - NAME}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class PipedPushTest {
    private AgentHomes homes;
    private CommandLineRunner anna;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    private Path piped() {
        return HomeFile.PIPED.in(anna.home());
    }

    @Test
    void a_machines_name_is_questioned_for_each_input() throws IOException {
        homes.registered("dora");
        succeed(anna.typing("a flyer"), "push", "-", "dora", "--allow", "name");

        var ran = anna.typing("a review").run("push", "-", "dora");

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("looks like a recipient", "push - NAME --readers dora");
        assertThat(anna.run("versions", "dora").out()).contains("v1").doesNotContain("v2");
        succeed(anna.typing("a new flyer"), "push", "-", "anna/dora");
    }

    @Test
    void each_input_is_one_snapshot_and_leaves_nothing_else() throws IOException {
        Files.writeString(Files.createDirectories(piped().resolve("killed")).resolve("killed"), "half");
        for (String input : List.of("one", "two", "two")) succeed(anna.typing(input), "push", "-", "dump", "--strict");
        assertThat(anna.typing("three").run("push", "-", "dump", "--dry-run").out())
                .contains("5 B");

        CommandLineRunner ben = homes.online("ben");
        assertThat(ben.run("get", "anna/dump:v1", "-o", "-").out()).isEqualTo("one");
        assertThat(ben.run("get", "anna/dump", "-o", "-").out()).isEqualTo("two");
        assertThat(anna.run("shares").out()).containsOnlyOnce("dump:v2");
        assertThat(piped()).isEmptyDirectory();
    }

    @Test
    void a_dump_without_its_end_needs_consent_from_a_pipe_and_as_a_file(@TempDir Path folder) throws IOException {
        String start = "-- MySQL dump 10.13\n";
        succeed(anna.typing(start + "-- Dump completed\n"), "push", "-", "shop");
        String file = Files.writeString(folder.resolve("shop.sql"), start).toString();

        for (var ran : List.of(
                anna.typing(start).run("push", "-", "shop"),
                anna.run("push", file, "shop"),
                anna.run("push", file, "other", "--dry-run"))) {
            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.err()).contains("MySQL dump", "cut short", "--allow incomplete");
        }

        assertThat(anna.run("versions", "shop").out()).doesNotContain("v2");
        assertThat(piped()).isEmptyDirectory();
        succeed(anna.typing(start), "push", "-", "shop", "--allow", "incomplete");
    }

    @Test
    void empty_input_needs_consent() {
        assertThat(anna.typing("").run("push", "-", "empty").err()).contains("standard input is empty");
        assertThat(piped()).isEmptyDirectory();
        assertThat(anna.run("push", "-", "empty", "--allow-empty").out()).startsWith("pushed anna/empty:v1");
    }

    @Test
    void a_running_push_keeps_its_name() throws IOException {
        try (PipedFile _ = PipedFile.reserve(piped().resolve("busy/busy"))) {
            Path file = Files.writeString(piped().resolve("busy/busy"), "first");

            assertThat(anna.typing("second").run("push", "-", "busy").err()).contains("another push of busy");
            assertThat(file).hasContent("first");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"push -", "push - a --watch", "push - a --if-current"})
    void what_needs_a_path_is_refused(String line) {
        var ran = anna.typing("data").run(line.split(" "));
        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("standard input");
    }

    @Test
    void a_shell_script_is_not_pushed() {
        var ran = anna.typing("push - script\nwho\n").run("shell");
        assertThat(ran.out() + ran.err()).contains("nothing is piped");
    }

    @Test
    void a_terminal_is_refused(@TempDir Path folder) {
        assertThat(new CommandLineRunner(folder)
                        .onTerminal()
                        .run("push", "-", "a")
                        .err())
                .contains("nothing is piped");
    }

    @Test
    void a_file_named_like_standard_input_is_not_published_in_its_place() throws IOException {
        Path stray = Files.writeString(anna.home().resolveSibling("-"), "stray");
        try {
            succeed(anna.typing("piped"), "push", "-", "dash");
            succeed(anna, "push", "./-", "named", "--snapshot");
        } finally {
            Files.delete(stray);
        }
        assertThat(anna.run("get", "anna/dash", "-o", "-").out()).isEqualTo("piped");
        assertThat(anna.run("get", "anna/named", "-o", "-").out()).isEqualTo("stray");
    }
}
