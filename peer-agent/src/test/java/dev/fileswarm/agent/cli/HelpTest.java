package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.command.CommandGroup;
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
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Help, and the way from a mistaken command to the right one. */
class HelpTest {
    @TempDir
    Path folder;

    private CommandLineRunner fileswarm;

    @BeforeEach
    void setUp() {
        fileswarm = new CommandLineRunner(folder).with("NO_COLOR", "1");
    }

    @Test
    void the_overview_fits_one_screen_and_leads_with_the_main_commands() {
        String help = fileswarm.onTerminal(80).run("help").out();

        assertThat(help.lines()).hasSizeLessThan(23).allMatch(line -> line.length() <= 80);
        assertThat(help)
                .containsSubsequence(
                        "fileswarm join",
                        "fileswarm sync",
                        "fileswarm push",
                        "--watch",
                        Ability.SUBSCRIPTIONS.isAvailable() ? "fileswarm subscribe" : "\n",
                        "fileswarm offer",
                        "--readers",
                        "fileswarm search",
                        "fileswarm get",
                        "fileswarm page",
                        "Topics:",
                        "rollouts",
                        "fileswarm help --all")
                .doesNotContain("search-chunk");
        assertThat(fileswarm.run("--help").out()).isEqualTo(help);
        assertThat(fileswarm.run().err()).contains(help, "no command given");
    }

    @Test
    void a_topic_lists_its_own_commands() {
        assertThat(fileswarm.run("help", "rollouts").out())
                .containsSubsequence("\n  subscribe  ", "\n  rollback  ")
                .doesNotContain("\n  offer  ");
        assertThat(fileswarm.run("help", "rollouts", "--json").out())
                .contains("\"name\":\"rollback\"")
                .doesNotContain("\"name\":\"offer\"");
    }

    @Test
    void a_pipe_and_the_option_all_get_one_summary_per_command() {
        String piped = fileswarm.run("help").out();

        for (CommandLine command : commands())
            assertThat(piped).containsOnlyOnce("\n  " + command.getCommandName() + "  ");
        assertThat(fileswarm.onTerminal(80).run("help", "--all").out()).isEqualTo(piped);
    }

    @Test
    void own_options_stand_apart_from_global_ones() {
        String help = fileswarm.run("help", "who").out();

        assertThat(help)
                .containsSubsequence(
                        "Usage: fileswarm who [options] [NAME]\n",
                        "\nOptions:",
                        "--since D",
                        "(default: 10000)",
                        "\nGlobal options: --home",
                        "\nExamples:")
                .containsOnlyOnce("--home");
    }

    @Test
    void a_long_page_groups_its_options_and_lists_each_once() {
        assertThat(fileswarm.run("help", "push").out())
                .containsSubsequence(
                        "\nOptions:", "--message", "\nRelease in stages:", "--canary", "\nSave bandwidth:", "--reuse");
        for (CommandLine command : commandsAndActions()) {
            String help = command.getUsageMessage();
            assertThat(help.split("\n\n"))
                    .as(command.getCommandName())
                    .allMatch(section -> section.lines()
                                    .filter(line -> line.startsWith("  -"))
                                    .count()
                            <= 10);
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden() && !option.inherited())
                    .forEach(option -> assertThat(help.lines())
                            .filteredOn(line -> (line + " ").startsWith("  " + String.join(", ", option.names()) + " "))
                            .hasSize(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80})
    void help_wraps_everything_but_commands(int columns) {
        fileswarm.onTerminal(columns);
        for (CommandLine command : commandsAndActions()) {
            assertThat(command.getUsageMessage().lines())
                    .as(command.getCommandName())
                    .allMatch(line -> line.length() <= columns || line.contains("fileswarm "));
        }
    }

    @Test
    void the_word_version_is_the_option() {
        assertThat(fileswarm.run("version")).isEqualTo(fileswarm.run("--version"));
        assertThat(fileswarm.run("version", "--json")).isEqualTo(fileswarm.run("--version", "--json"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            lsit --all                 | fileswarm list --all
            --as bob gte a*b           | fileswarm --as bob get 'a*b'
            lsit --as bob --all        | fileswarm --as bob list --all
            jion https://a:1#PIN.SECRET | fileswarm help join
            help download              | fileswarm help get
            send bob notes.txt         | share the file: fileswarm offer notes.txt --readers bob
            send notes.txt --to bob.2  | share the file: fileswarm offer notes.txt --readers bob.2
            share . --with=bob,@lab    | share the folder: fileswarm push . --readers bob,@lab; to keep it in sync: fileswarm sync . --readers bob,@lab
            scp notes.txt bob:/tmp     | share the file: fileswarm offer notes.txt --readers bob
            send notes.txt bob@a.org   | share the file: fileswarm offer notes.txt --readers NAME
            send .                     | share the folder: fileswarm push . --readers NAME; for every machine: fileswarm push .; to keep it in sync: fileswarm sync . --with NAME
            send                       | share a file: fileswarm offer FILE --readers NAME; send text: fileswarm message NAME TEXT
            clone anna/docs            | fileswarm get anna/docs
            clone anna/docs mine       | fileswarm get anna/docs -o mine
            restore notes.txt          | list its earlier states: fileswarm versions notes.txt; take back the last version: fileswarm rollback NAME
            history                    | list its earlier states: fileswarm versions PATH; take back the last version: fileswarm rollback NAME
            start                      | commands start the agent when they need it; start a tracker: fileswarm tracker; run the agent in this terminal: fileswarm peer
            rsync . to bob             | keep it the same everywhere: fileswarm sync . --with bob; or only publish each change: fileswarm push . --watch --readers bob; receive the changes: fileswarm subscribe OWNER/NAME --into DIR
            """)
    @Needs(Ability.POSIX_PROGRAMS)
    void an_unknown_command_leads_to_one_that_can_be_pasted(String line, String advice) throws IOException {
        Files.createFile(folder.resolve("notes.txt"));

        var ran = fileswarm.run(line.split(" "));

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).startsWith("fileswarm: unknown command").endsWith("  try: " + advice + "\n");
    }

    @Test
    void an_option_for_a_recipient_leads_to_readers() {
        assertThat(fileswarm.run("offer", "a", "--to", "bob").err()).contains("did you mean --readers?");
    }

    private List<CommandLine> commandsAndActions() {
        return commands().stream()
                .flatMap(command -> CommandGroup.withActions(command.getCommandSpec()))
                .map(CommandSpec::commandLine)
                .toList();
    }

    private List<CommandLine> commands() {
        return Main.commandLine(fileswarm.surroundings(), List.of()).getSubcommands().values().stream()
                .distinct()
                .toList();
    }
}
