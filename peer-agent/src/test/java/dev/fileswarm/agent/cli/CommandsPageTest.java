package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.shell.OldWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands document themselves, and agree with the reference pages that are not generated from them. */
class CommandsPageTest {
    private CommandLine fileswarm;

    @BeforeEach
    void setUp(@TempDir Path folder) {
        fileswarm = Main.commandLine(new CommandLineRunner(folder).surroundings(), List.of());
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of("..", "docs", "reference", name));
    }

    private Stream<CommandSpec> commands() {
        return fileswarm.getSubcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .flatMap(CommandGroup::withActions);
    }

    private static Stream<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream().filter(option -> !option.inherited() && !option.hidden());
    }

    @Test
    void every_command_and_every_argument_says_what_it_is_and_shows_examples() {
        commands().forEach(command -> {
            assertThat(command.usageMessage().description()).as(command.name()).isNotEmpty();
            assertThat(command.commandLine().getUsageMessage())
                    .as("help of \"%s\"", command.name())
                    .contains("Examples:\n  fileswarm ");
            Stream.concat(ownOptions(command).map(ArgSpec.class::cast), command.positionalParameters().stream())
                    .forEach(argument -> assertThat(argument.description())
                            .as("%s of \"%s\"", argument.paramLabel(), command.name())
                            .isNotEmpty());
        });
    }

    @Test
    void every_word_of_older_programs_is_listed_with_what_it_is_here() throws IOException {
        String table = page("shell.md");
        for (OldWords.Row row : OldWords.rows()) {
            String old = (row.word() + " " + row.form()).strip();
            if (row.here().isEmpty()) assertThat(table).contains("`" + old + "`");
            else assertThat(table).contains("| `" + old + "` | `" + row.here() + "` |");
        }
        long described = table.lines().filter(line -> line.startsWith("| `")).count();
        assertThat(described)
                .as("rows, of which UDP_SEND and UDP_RECV share one")
                .isEqualTo(OldWords.rows().size() - 1);
    }

    @Test
    void every_exit_status_is_listed() throws IOException {
        for (ExitStatus status : ExitStatus.values()) {
            assertThat(page("errors.md")).contains("\n| " + status.code() + " | ");
        }
    }

    @Test
    void the_help_lists_the_same_statuses_as_the_page() throws IOException {
        String help = fileswarm.getUsageMessage(CommandLine.Help.Ansi.OFF);
        String listed = help.substring(help.indexOf("Exit status:"));
        assertThat(numbers("\\b(\\d+)\\s+[a-z]", listed))
                .isEqualTo(numbers("\n\\| (\\d+) \\| ", page("errors.md")))
                .contains("143");
    }

    private static List<String> numbers(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void every_setting_is_listed() throws IOException {
        for (String key : Config.KEYS) {
            assertThat(page("settings.md")).contains("`" + key + "`");
        }
    }

    @Test
    void help_fits_on_a_line() {
        Stream.concat(Stream.of(fileswarm), fileswarm.getSubcommands().values().stream())
                .forEach(command -> assertThat(command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                                .lines())
                        .as(command.getCommandName())
                        .allMatch(line -> line.length() <= 120));
    }
}
