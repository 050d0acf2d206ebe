package dev.fileswarm.agent.cli.command.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code search} shows of pushed folders. The end-to-end PublisherKeysTest has a real tracker and a CI job. */
@Tag("slow")
@Tag("offers")
class SearchPathsTest {
    private static final String LONG_PATH = "protocols/".repeat(20) + "blot.md";

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner person;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.online("anna");
        person = new CommandLineRunner(anna.home().getParent()).onTerminal();
        homes.tracker().foundPaths = List.of(new FoundPaths.Item("ben", "docs", 1, LONG_PATH, 2, true));
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_terminal_gets_whole_paths_and_a_pipe_only_if_it_asks() {
        var piped = anna.run("search", "blot");

        assertThat(piped.out()).isEmpty();
        assertThat(piped.err()).contains("--paths");
        assertThat(anna.run("search", "blot", "--json").out()).doesNotContain("path");
        assertThat(List.of(
                        anna.run("search", "blot", "--paths").out(),
                        person.run("search", "blot").out()))
                .allSatisfy(
                        out -> assertThat(out).contains("ben/docs/" + LONG_PATH).doesNotContain("no file"));
    }

    @Test
    void a_glob_is_an_extension(@TempDir Path files) throws IOException {
        List<String> names = List.of("cats.csv", "main.c");
        homes.tracker().foundPaths = names.stream()
                .map(name -> new FoundPaths.Item("ben", "src", 1, name, 2, true))
                .toList();
        for (String name : names)
            anna.run("offer", Files.writeString(files.resolve(name), name).toString());

        assertThat(List.of(
                        person.run("search", "*.c").out(),
                        anna.run("search", "*.c", "--paths").out(),
                        anna.run("search", "--extension", ".C", "--paths").out()))
                .allSatisfy(out ->
                        assertThat(out).contains("anna", "ben/src/main.c").doesNotContain("cats"));

        assertThat(person.run("search", "*.c", "*.h").status()).isEqualTo(2);
        assertThat(anna.run("search", "--extension", "c,h").status()).isEqualTo(2);
    }
}
