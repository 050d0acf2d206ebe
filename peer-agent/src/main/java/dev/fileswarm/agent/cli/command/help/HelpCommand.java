package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.failure.UnknownCommand;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.io.PrintStream;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@NullMarked
@CommandLine.Command(
        name = "help",
        description = "List the commands, or describe one",
        footer = {"", "Examples:", "  fileswarm help --all", "  fileswarm help rollouts", "  fileswarm help admin ban"})
public final class HelpCommand extends Command {
    @Parameters(index = "0", arity = "0..1", paramLabel = "COMMAND", description = "Command or topic to describe.")
    @Nullable
    String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "One of the command's actions.")
    @Nullable
    String action;

    @Option(
            names = {"-a", "--all"},
            description = "List all commands, the global options and the exit statuses. This is the default in a pipe.")
    boolean all;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    CommandSpec spec;

    @Override
    protected ExitStatus run() {
        CommandLine program = spec.commandLine().getParent();
        Optional<HelpTopic> topic = Optional.ofNullable(name).flatMap(HelpTopic::of);
        CommandLine shown = name == null || topic.isPresent()
                ? program
                : program.getSubcommands().get(name);
        if (shown == null) throw UnknownCommand.ofHelpTopic(Objects.requireNonNull(name), surroundings());
        if (action != null)
            shown = CommandGroup.action(shown.getCommandSpec(), action)
                    .filter(_ -> topic.isEmpty())
                    .orElseThrow(() -> CommandFailure.usage(
                            Printable.of(name + " has no action \"" + action + "\""), Advice.ofCommand("help " + name)))
                    .commandLine();
        Overview overview = new Overview(program.getCommandSpec(), Screen.ofOut(surroundings()));
        PrintStream out = surroundings().out();
        if (output().isJson() && topic.isPresent())
            HelpJson.print(topic.get().commands(program.getCommandSpec()), program, out);
        else if (output().isJson()) HelpJson.print(shown, out);
        else if (topic.isPresent()) out.print(overview.of(topic.get()));
        else if (all && name == null) out.print(overview.full());
        else shown.usage(program.getOut());
        return ExitStatus.OK;
    }
}
