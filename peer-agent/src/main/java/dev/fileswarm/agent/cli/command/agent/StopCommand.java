package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;

@CommandLine.Command(
        name = "stop",
        description = "Stop the agent",
        footer = {"", "Examples:", "  fileswarm stop", "  fileswarm stop --home /srv/fileswarm"})
public final class StopCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        boolean wasRunning = Leaving.stopAgent(invocation());
        output().done(wasRunning ? "stopped" : "the agent is not running");
        output().result(Map.of("stopped", wasRunning));
        return ExitStatus.OK;
    }
}
