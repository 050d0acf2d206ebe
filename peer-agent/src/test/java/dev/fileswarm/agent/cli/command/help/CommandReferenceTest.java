package dev.fileswarm.agent.cli.command.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class CommandReferenceTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "commands.md");

    private CommandSpec program;

    @BeforeEach
    void setUp(@TempDir Path folder) {
        Surroundings surroundings = new CommandLineRunner(folder).surroundings();
        program = surroundings.program().commandLine(surroundings, List.of()).getCommandSpec();
    }

    @Test
    void the_committed_page_is_the_one_that_the_commands_generate() throws IOException {
        String generated = CommandReference.of(program);
        if ("write".equals(System.getProperty("reference"))) Files.writeString(PAGE, generated);

        assertThat(PAGE).as("regenerate it: %s", CommandReference.REGENERATE).hasContent(generated);
    }

    @Test
    void every_command_is_in_one_topic() {
        List<String> names = program.subcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();

        assertThat(Stream.of(HelpTopic.values()).flatMap(topic -> topic.commands(program).stream()))
                .map(CommandSpec::name)
                .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void no_command_hides_a_topic() {
        assertThat(Stream.of(HelpTopic.values()).map(HelpTopic::word))
                .doesNotContainAnyElementsOf(program.subcommands().keySet());
    }
}
