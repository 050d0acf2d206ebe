package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    @TempDir
    Path folder;

    CommandLineRunner fileswarm;

    @BeforeEach
    void setUp() {
        fileswarm = new CommandLineRunner(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "setdri, setdir",
        "path, paths",
        "hlep, help",
        "SETDIR, setdir",
        "trakcer, tracker",
        "biuld, build",
        "stroe, store",
        "dir, list",
        "share, offer",
        "login, register"
    })
    void a_mistyped_command_is_answered_with_the_nearest_one(String typed, String meant) {
        var ran = fileswarm.run(typed);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("unknown command \"" + typed + "\"").contains("did you mean \"" + meant + "\"?");
        assertThat(ran.out()).isEmpty();
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void a_word_that_begins_with_an_at_sign_is_not_read_from_a_file() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "hunter2");

        var ran = fileswarm.run("why", "@" + secret);

        assertThat(ran.err()).contains("@" + secret).doesNotContain("hunter2");
    }

    @Test
    void a_word_that_is_near_to_nothing_is_answered_with_the_way_to_help() {
        var ran = fileswarm.run("xyzzyplugh");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("try: fileswarm help\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tracker", "store"})
    void words_of_the_launcher_are_explained(String word) {
        var ran = fileswarm.run(word, "--port", "1");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("launcher").contains("./fileswarm " + word);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --home X tracker --port 28420      | "tracker" does not take --home
            -q tracker                         | "tracker" does not take -q
            -q --home=elsewhere tracker        | "tracker" does not take -q, --home
            --json tracker                     | does not take --json
            --tracker http://x --as x store    | "store" does not take --tracker, --as
            """)
    void options_that_do_not_go_with_a_word_of_the_launcher_are_named(String line, String said) {
        var ran = fileswarm.run(line.split(" "));

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains(said, "--data DIR", "--help").doesNotContain("launcher");
    }

    @Test
    void help_after_a_global_option_says_where_the_options_of_the_tracker_are() {
        assertThat(fileswarm.run("--home", "X", "tracker", "--help").out())
                .contains("Options: run \"fileswarm tracker --help\" without global options");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tracker", "store", "build"})
    void words_of_the_launcher_stand_in_the_help_and_have_one(String word) {
        assertThat(fileswarm.run("help").out()).containsPattern("\n  " + word + " +\\S");
        assertThat(fileswarm.run("help", word).out())
                .contains("Usage: fileswarm " + word, "Examples:\n  fileswarm " + word);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            get                          | missing argument FILE%ID
            get a --into                 | missing DIR after --into
            get a --forec                | unknown option --forec; did you mean --force?
            who a b                      | unexpected argument "b"
            get a --transport sctp       | invalid value "sctp" for --transport
            get a --give-up-after x      | invalid number "x" for --give-up-after
            get a -o b -o c              | -o was given more than once
            list --limit x               | invalid number "x" for --limit
            seed archive .               | unexpected argument "."
            --nonsense                   | unknown option --nonsense
            """)
    void a_wrong_command_line_is_told_in_our_words(String line, String said) {
        var ran = fileswarm.run(line.split(" "));

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err())
                .contains("fileswarm: " + said.replace('%', '|') + "\n", "  try: ", "fileswarm help")
                .doesNotContain("Invalid value", "Unmatched", "Unknown option", "Missing", "index");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--into", "--intoo"})
    void what_follows_two_dashes_is_a_name_and_no_option(String word) {
        var ran = fileswarm.run("who", "--", "-rf", word, "out");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err())
                .contains("unexpected argument \"" + word + "\"", "after -- is an argument", "options before the --")
                .doesNotContain("did you mean");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5-2                    | 2 | invalid chunk range "5-2"               | put the lower number first: 2-5
            ,                      | 2 | no chunks given                         | use chunk numbers
            99999999999999999999   | 3 | there is no chunk 99999999999999999999  | use a number below 65536
            0-65536                | 3 | there is no chunk 65536                 | use a number below 65536
            1-                     | 2 | invalid chunk number "1-"               | use numbers from 0
            """)
    void numbers_of_chunks_without_sense_are_told_before_anybody_is_asked(
            String chunks, int status, String said, String tried) {
        for (String[] line : new String[][] {{"get", "a", "--chunks", chunks}, {"search-chunk", "a", chunks}}) {
            var ran = fileswarm.with("FILESWARM_TRACKER", "http://127.0.0.1:1").run(line);
            assertThat(ran.status()).as(ran.err()).isEqualTo(status);
            assertThat(ran.err()).startsWith("fileswarm: " + said + "\n").contains("  try: " + tried);
        }
    }

    @Test
    void a_time_to_wait_is_not_negative() {
        var ran = fileswarm.run("get", "a", "--give-up-after", "-1");
        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("--give-up-after", "-1");
    }

    @Test
    void an_argument_that_is_empty_is_said_to_be() {
        for (String command : new String[] {"offer", "id"}) {
            var ran = fileswarm.run(command, "");
            assertThat(ran.status()).isEqualTo(2);
            assertThat(ran.err()).contains(" is empty\n", "  why: ", "  try: ");
        }
        assertThat(fileswarm.run("get", "a", "--forec").err()).contains("did you mean --force?");
        assertThat(fileswarm.run("-v").err()).contains("did you mean -V?");
    }

    @Test
    void a_wrong_option_is_a_usage_error_that_names_the_help() {
        var ran = fileswarm.run("paths", "--nonsense");

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("--nonsense").contains("fileswarm help paths");
    }

    @Test
    void errors_are_json_when_json_was_asked_for_even_after_the_mistake() {
        var ran = fileswarm.run("paths", "--nonsense", "--json");

        assertThat(ran.err())
                .startsWith("{\"type\":\"error\",\"code\":\"usage\"")
                .contains("\"exitStatus\":2");
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void no_command_at_all_is_a_usage_error() {
        assertThat(fileswarm.run().status()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-V"})
    void the_version_is_one_line(String option) {
        assertThat(fileswarm.run(option).out()).startsWith("fileswarm ").hasLineCount(1);
    }

    @Test
    void the_version_is_json_where_that_was_asked_for() {
        assertThat(fileswarm.run("--json", "--version").out())
                .isEqualTo("{\"type\":\"result\",\"version\":\"(development)\"}\n");
        assertThat(fileswarm.run("-V", "--json").out()).startsWith("{\"type\":\"result\"");
    }

    @Test
    void seed_takes_its_name_as_an_option_alone() {
        assertThat(fileswarm.run("help", "seed").out()).contains("--name NAME").doesNotContain("[NAME]");
        assertThat(fileswarm.run("help", "peer").out()).contains("[NAME]");
    }

    @Test
    void help_is_json_where_that_was_asked_for() {
        var all = fileswarm.run("--json", "help");
        assertThat(all.out().lines())
                .hasSize(CommandLineRunner.PROGRAM.commandsAndLauncherWords().size()
                        - List.of("pull").size()
                        + 1)
                .allMatch(line -> line.startsWith("{\"type\":\""));

        String get = fileswarm.run("help", "get", "--json").out();
        assertThat(get)
                .startsWith("{\"type\":\"command\",\"name\":\"get\",")
                .contains(
                        "{\"value\":\"FILE|ID\",\"about\":\"",
                        "{\"names\":[\"-b\",\"--background\"],\"value\":null,",
                        "\"fileswarm get big.iso --confirm-at 50%\"",
                        "{\"type\":\"result\",\"count\":1,")
                .doesNotContain("--default-name");
        assertThat(fileswarm.run("--json", "get", "--help").out()).isEqualTo(get);
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void global_options_stand_before_or_after_the_command() {
        assertThat(fileswarm.run("--home", "elsewhere", "paths").out()).contains(folder + "/elsewhere/key");
        assertThat(fileswarm.run("paths", "--home", "elsewhere").out()).contains(folder + "/elsewhere/key");
        assertThat(fileswarm.run("paths", "--home=elsewhere", "--as", "Bob").out())
                .contains(folder + "/elsewhere/as/bob/key");
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void the_environment_picks_the_home_where_no_option_does() {
        fileswarm.with("FILESWARM_HOME", folder.resolve("variable").toString());

        assertThat(fileswarm.run("paths").out()).contains(folder + "/variable/key");
        assertThat(fileswarm.run("paths", "--home", "option").out()).contains(folder + "/option/key");
    }

    @Test
    void an_identity_that_is_no_name_is_refused() {
        for (String odd : List.of("../evil", "..", "a/b", "", " ", "a\u001b[31mb", "a\nb", "-x")) {
            var ran = fileswarm.run("paths", "--as=" + odd);

            assertThat(ran.status()).as(odd).isEqualTo(2);
            assertThat(ran.err().lines().findFirst().orElseThrow())
                    .contains("--as \"" + Printable.escaped(odd) + "\": not a peer name");
        }
    }

    @Test
    void an_error_does_not_stand_behind_the_progress_that_was_drawn() {
        assertThat(fileswarm.run("id", "nothing").err()).startsWith("fileswarm: ");
        assertThat(fileswarm
                        .onTerminal()
                        .with("NO_COLOR", "1")
                        .run("id", "nothing")
                        .err())
                .contains("\r\u001b[Kfileswarm: ");
    }

    @Test
    void help_is_coloured_on_a_terminal_only_and_never_against_no_color() {
        String escape = "\u001b[";

        assertThat(fileswarm.run("help").out()).doesNotContain(escape);
        assertThat(fileswarm.onTerminal().run("help").out()).contains(escape);
        assertThat(fileswarm.with("NO_COLOR", "1").run("help").out()).doesNotContain(escape);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a --give-up-after",
                "ls a --give-up-after",
                "diff a b --give-up-after",
                "search-file a --wait"
            })
    void an_option_in_seconds_takes_a_duration_and_names_its_unit(String line) {
        assertThat(fileswarm.run((line + " 5s --nonsense").split(" ")).err()).contains("unknown option --nonsense");
        assertThat(fileswarm.onTerminal().run((line + " soon").split(" ")).err())
                .contains("expected seconds, or a duration");
    }

    @ParameterizedTest
    @CsvSource({"60,60", "2m,120", "0.5s,1", "99999999999,99999999999"})
    void a_duration_is_rounded_up_to_seconds(String text, long seconds) {
        assertThat(new Seconds().convert(text)).isEqualTo(seconds);
    }
}
