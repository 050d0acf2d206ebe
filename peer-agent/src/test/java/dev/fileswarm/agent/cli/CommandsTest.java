package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.fileswarm.agent.ArchitectureTest;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CommandsTest {
    @TempDir
    Path folder;

    @CommandLine.Command(name = "remove", aliases = "delete")
    static class Remove extends Command {
        @Override
        protected ExitStatus run() {
            return ExitStatus.NOT_FOUND;
        }
    }

    @CommandLine.Command(name = "delete")
    static final class Delete extends Remove {}

    @CommandLine.Command(name = "erase")
    static final class Erase extends Remove {}

    @Test
    void every_declared_command_is_listed() {
        List<String> declared = ArchitectureTest.CLASSES.stream()
                .filter(type -> type.isAssignableTo(Command.class))
                .filter(type -> type.isAnnotatedWith(CommandLine.Command.class))
                .map(JavaClass::getName)
                .toList();
        List<String> listed = parser(Commands.ALL).getSubcommands().values().stream()
                .flatMap(command -> CommandGroup.withActions(command.getCommandSpec()))
                .map(command -> command.userObject().getClass().getName())
                .toList();

        assertThat(declared).anyMatch(name -> name.endsWith(".GetCommand")).isSubsetOf(listed);
    }

    @Test
    void only_the_named_command_is_built() {
        assertThat(parser(Commands.ALL, "--home", "get", "status").getSubcommands())
                .containsOnlyKeys("status");
    }

    @Test
    void an_alias_runs_its_command() {
        Commands commands = new Commands(List.of(Remove.class, Erase.class));

        assertThat(commands.names()).containsExactly("delete", "erase", "remove");
        assertThat(parser(commands, "delete").execute("delete")).isEqualTo(ExitStatus.NOT_FOUND.code());
    }

    @Test
    void help_lists_a_command_once_under_its_name() {
        CommandLine all = parser(new Commands(List.of(Remove.class, Erase.class)));

        assertThat(all.getHelp().subcommands().keySet()).startsWith("erase", "remove, delete");
    }

    @Test
    void two_commands_cannot_share_a_name() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Commands(List.of(Remove.class, Delete.class)))
                .withMessage("Remove and Delete are both named \"delete\"");
    }

    private CommandLine parser(Commands commands, String... arguments) {
        GlobalOptions options = new GlobalOptions();
        CommandLine root = new CommandLine(options);
        Invocation invocation = new Invocation(new CommandLineRunner(folder).surroundings(), options);
        commands.addTo(root, invocation, List.of(arguments));
        return root;
    }
}
