package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.failure.UnknownCommand;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.process.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@CommandLine.Command(
        name = "help",
        description = "List the commands, or describe one",
        footer = {"", "Examples:", "  fileswarm help --all", "  fileswarm help list"})
public final class HelpCommand extends Command {
    @Parameters(index = "0", arity = "0..1", paramLabel = "COMMAND", description = "Command to describe.")
    String command;

    @Option(
            names = {"-a", "--all"},
            description = "Include summaries, global options and exit statuses.")
    boolean all;

    @Spec
    CommandSpec spec;

    @Override
    protected ExitStatus run() {
        CommandLine shown = spec.commandLine().getParent();
        if (command != null) {
            shown = shown.getSubcommands().get(command);
            if (shown == null) throw UnknownCommand.ofHelpTopic(command, surroundings());
        }
        if (output().isJson()) HelpJson.print(shown, surroundings().out());
        else if (all && command == null)
            surroundings().out().print(Overview.full(shown.getCommandSpec(), Screen.ofOut(surroundings())));
        else shown.usage(spec.commandLine().getParent().getOut());
        return ExitStatus.OK;
    }
}
