package dev.fileswarm.agent.cli.command.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.protocol.TrackerFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code search} shows of pushed folders. The end-to-end PublisherKeysTest has a real tracker and a CI job. */
@Tag("slow")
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_terminal_reads_a_glob_as_an_extension_and_a_pipe_needs_the_option(
            boolean isEarlierTracker, @TempDir Path files) throws IOException {
        if (isEarlierTracker) homes.tracker().features = EnumSet.complementOf(EnumSet.of(TrackerFeature.EXTENSION));
        List<String> targets = new CopyOnWriteArrayList<>();
        homes.tracker().intercept(request -> {
            targets.add(request.getTarget());
            return null;
        });
        List<String> names = List.of("cats.csv", "main.c");
        homes.tracker().foundPaths = names.stream()
                .map(name -> new FoundPaths.Item("ben", "src", 1, name, 2, true))
                .toList();
        for (String name : names)
            anna.run("offer", Files.writeString(files.resolve(name), name).toString());

        assertThat(List.of(
                        person.run("search", "*.c").out(),
                        anna.run("search", "--extension", ".C", "--paths").out()))
                .allSatisfy(out ->
                        assertThat(out).contains("anna", "ben/src/main.c").doesNotContain("cats"));
        assertThat(targets.stream().anyMatch(target -> target.contains("extension=")))
                .isEqualTo(!isEarlierTracker);

        var piped = anna.run("search", "*.c");
        assertThat(piped.out()).contains("cats.csv");
        assertThat(piped.err()).contains("--extension c");
        assertThat(person.run("search", "*.c", "*.h").status()).isEqualTo(2);
        assertThat(anna.run("search", "--extension", "c,h").status()).isEqualTo(2);
    }

    @Test
    void an_earlier_tracker_fails_only_a_search_that_asks_for_paths() {
        homes.tracker().features = EnumSet.complementOf(EnumSet.of(TrackerFeature.LISTINGS));

        var shown = person.run("search", "blot");
        var asked = anna.run("search", "blot", "--paths");

        assertThat(shown.status()).isZero();
        assertThat(asked.status()).isEqualTo(1);
        assertThat(List.of(shown.err(), asked.err())).allMatch(err -> err.contains("too old"));
        assertThat(anna.run("search", "blot").status()).isZero();
        assertThat(homes.tracker().requests()).noneMatch(request -> request.contains("/paths"));
    }
}
