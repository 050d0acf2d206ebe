package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.peer.transport.tcp.ClosedPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, patterns and destinations of {@code get}, between homes whose agents run in this process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class GetCommandTest {
    private static final String COMPOSED = "th\u00e9.txt";
    private static final String DECOMPOSED = "the\u0301.txt";

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private Path source;
    private Path out;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        anna = homes.online("anna");
        ben = homes.online("ben");
        source = Files.createDirectory(shared.resolve("source"));
        for (String name : List.of("a.csv", "b.csv", "x[1].txt", "x1.txt", ".hidden.csv")) offer(name, name);
        offer("notes.txt", "twin");
        offer(DECOMPOSED, "twin");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void useFolder(@TempDir Path folder) {
        out = folder;
    }

    private void offer(String name, String text) throws IOException {
        AgentHomes.succeed(
                anna, "offer", Files.writeString(source.resolve(name), text).toString());
    }

    private CommandLineRunner.Ran get(String... arguments) {
        return ben.run(Stream.concat(Stream.of("get", "--into", out.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private List<String> saved() throws IOException {
        try (Stream<Path> files = Files.list(out)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {COMPOSED, DECOMPOSED})
    void a_file_is_saved_under_the_name_as_typed_and_not_under_that_of_its_twin(String typed) throws IOException {
        Files.writeString(out.resolve("notes.txt"), "mine");

        var ran = get(typed, "--force");

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(saved()).containsExactly("notes.txt", typed);
        assertThat(out.resolve("notes.txt")).hasContent("mine");
    }

    @Test
    void several_names_are_downloaded_although_one_is_unknown() throws IOException {
        var ran = get("a.csv", "nothing.csv", "b.csv");

        assertThat(ran.status()).isEqualTo(ExitStatus.NOT_FOUND.code());
        assertThat(ran.err()).contains("nothing.csv");
        assertThat(saved()).containsExactly("a.csv", "b.csv");
    }

    @Test
    void an_existing_file_does_not_stop_the_others() throws IOException {
        Files.writeString(out.resolve("a.csv"), "mine");

        assertThat(get("a.csv", "b.csv").status()).isEqualTo(ExitStatus.FAILED.code());
        assertThat(out.resolve("a.csv")).hasContent("mine");
        assertThat(out.resolve("b.csv")).hasContent("b.csv");
    }

    @Test
    void a_pattern_skips_hidden_names_and_gives_one_json_line_for_each_file() throws IOException {
        var ran = get("*.csv", "a.csv", "--json");

        assertThat(saved()).containsExactly("a.csv", "b.csv");
        assertThat(ran.out().lines().filter(line -> line.startsWith("{\"type\":\"file\"")))
                .hasSize(2);
        assertThat(ran.out()).endsWith("{\"type\":\"result\",\"count\":2}\n");
    }

    @Test
    void an_exact_name_wins_over_a_pattern() throws IOException {
        get("x[1].txt");

        assertThat(saved()).containsExactly("x[1].txt");
    }

    @Test
    void a_pattern_without_a_match_creates_no_folder() {
        var ran = ben.run("get", "*.jpg", "--into", out.resolve("new").toString());

        assertThat(ran.status()).isEqualTo(ExitStatus.NOT_FOUND.code());
        assertThat(ran.err()).contains("no offered file matches \"*.jpg\"");
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void several_files_are_concatenated_on_standard_output() {
        assertThat(get("a.csv", "b.csv", "-o", "-").out()).isEqualTo("a.csvb.csv");
    }

    @Test
    void two_dots_after_a_link_lead_to_the_parent_of_its_target() throws IOException {
        Files.createSymbolicLink(out.resolve("link"), Files.createDirectories(out.resolve("far/away")));

        get("a.csv", "-o", "link/../copy");

        assertThat(out.resolve("far/copy")).hasContent("a.csv");
    }

    @Test
    void missing_folders_are_created() {
        AgentHomes.succeed(
                ben, "get", "a.csv", "--into", out.resolve("new/deep").toString());
        AgentHomes.succeed(
                ben, "get", "a.csv", "-o", out.resolve("absolute/copy").toString());
        get("a.csv", "-o", "relative/copy");
        get("a.csv", "-o", "slash/");

        for (String path : List.of("new/deep/a.csv", "absolute/copy", "relative/copy", "slash/a.csv")) {
            assertThat(out.resolve(path)).hasContent("a.csv");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a.csv -o /tmp/x        ; cannot be combined with --into
            a.csv b.csv -o one     ; -o names one file
            *.csv -o one           ; -o names one file
            a.csv b.csv --chunks 0 ; --chunks cannot be combined with several files
            a.csv ./data           ; write --into ./data
            a.csv -o - --seed      ; cannot be combined with --seed
            """)
    void contradictions_are_usage_errors(String line, String message) {
        var ran = get(line.split(" "));

        assertThat(ran.status()).isEqualTo(ExitStatus.USAGE.code());
        assertThat(ran.err()).contains(message);
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void a_pipe_is_never_replaced() throws Exception {
        Path pipe = out.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(get("a.csv", "-o", "pipe", "--force").err()).contains("use -o -");
        assertThat(Files.isRegularFile(pipe)).isFalse();
    }

    @Test
    void a_folder_whose_name_is_not_utf8_is_not_created_under_another_name() {
        var ran = ben.run("get", "a.csv", "--into", out + "/caf\uFFFD/x");

        assertThat(ran.err()).contains("the name \"caf\uFFFD\" is not valid UTF-8");
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void a_terminal_gets_one_short_line_unless_details_are_wanted() throws IOException {
        offer("short.bin", "short");
        offer("long.bin", "long");
        CommandLineRunner person =
                new CommandLineRunner(ben.home().getParent()).onTerminal().with("NO_COLOR", "1");

        var brief = person.run("get", "short.bin");
        var verbose = person.run("get", "long.bin", "--verbose");

        assertThat(brief.out())
                .containsPattern("short.bin: 5 B in [0-9.]+ s \\(.*B/s\\) from anna, verified\n")
                .hasLineCount(1);
        assertThat(brief.err()).contains("seeding while the agent runs");
        assertThat(verbose.out()).contains("over TCP", "last byte: 103").hasLineCount(2);
    }

    @Test
    void without_an_agent_get_says_that_it_does_not_seed() throws IOException {
        var ran = homes.registered("cleo").run("get", "a.csv");

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.err()).contains("not seeding; add --seed");
    }

    @Test
    void seed_leaves_an_agent_running() throws IOException {
        CommandLineRunner dora = homes.registered("dora");
        try {
            assertThat(dora.run("get", "a.csv", "--seed").err()).contains("seeding while the agent runs");
            assertThat(dora.run("status").status()).isZero();
            assertThat(dora.agents()).hasSize(1);
        } finally {
            dora.run("stop");
        }
    }

    @Test
    void a_file_without_a_source_is_named_and_does_not_hold_up_the_others() throws Exception {
        CommandLineRunner fred = homes.online("fred");
        AgentHomes.succeed(
                fred,
                "offer",
                Files.writeString(source.resolve("gone.bin"), "gone").toString());
        AgentHomes.succeed(fred, "stop");
        FutureTask<CommandLineRunner.Ran> get = new FutureTask<>(() -> get("a.csv", "gone.bin", "b.csv"));
        Thread.startVirtualThread(get);

        await().until(() -> Files.exists(out.resolve("b.csv")));
        offer("gone.bin", "gone");

        assertThat(get.get().status()).as(get.get().err()).isZero();
        assertThat(get.get().err()).contains("postponing gone.bin", "still waiting for gone.bin");
        assertThat(saved()).containsExactly("a.csv", "b.csv", "gone.bin");
    }

    @Test
    void an_unusable_target_or_an_unknown_artifact_does_not_stop_the_others() throws Exception {
        assertThat(new ProcessBuilder("mkfifo", out + "/a.csv").start().waitFor())
                .isZero();

        assertThat(get("anna/nothing", "a.csv", "b.csv").err())
                .contains("list --artifacts", "a pipe", "not downloaded: a.csv");
        assertThat(out.resolve("b.csv")).hasContent("b.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"})
    void a_path_of_standard_output_means_standard_output(String path) {
        assertThat(ben.run("get", "a.csv", "-o", path).out()).isEqualTo("a.csv");
    }

    @Test
    void with_the_tracker_down_each_retry_is_printed_once_and_the_agent_stays_silent() throws IOException {
        CommandLineRunner emil = homes.registered("emil");
        AgentHomes.succeed(emil, "list");
        try (ClosedPort gone = new ClosedPort()) {
            var ran = emil.with("FILESWARM_TRACKER", gone.url()).run("get", "b.csv", "--give-up-after", "1");

            assertThat(ran.err().lines().filter(line -> line.contains(gone.url())))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
            assertThat(ran.err()).doesNotContain("serving meanwhile");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void no_progress_is_drawn_once_a_stream_has_reached_the_terminal(boolean isThroughPipe) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Surroundings own = ben.surroundings(screen, screen);
        Surroundings terminal = new Surroundings(
                isThroughPipe ? new ProcessOutput(screen, () -> true) : own.out(),
                own.err(),
                own.in(),
                own.answers(),
                own.environment(),
                own.userHome(),
                own.workingFolder(),
                /* outIsTerminal= */ !isThroughPipe,
                /* errIsTerminal= */ true,
                () -> 200,
                own.program());

        assertThat(ben.execute(terminal, List.of("get", "a.csv", "b.csv", "-o", "-")))
                .isZero();

        String shown = screen.toString(StandardCharsets.UTF_8);
        assertThat(shown.substring(shown.indexOf("a.csv"))).isEqualTo("a.csvb.csv");
    }
}
