package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.Program;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** The same as {@code --version}. */
@NullMarked
@CommandLine.Command(
        name = "version",
        description = "Show the version of Fileswarm",
        footer = {"", "Examples:", "  fileswarm version"})
public final class VersionCommand extends Command {
    @Override
    protected ExitStatus run() {
        output().line("fileswarm " + Program.version());
        output().result(Map.of("version", Program.version()));
        return ExitStatus.OK;
    }
}
