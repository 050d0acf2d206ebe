package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "peer",
        description = "Run the agent in the foreground",
        footer = {
            "",
            "The agent serves your shared files and runs your downloads; other commands connect to it. It registers the name",
            "if necessary, and keeps serving while the tracker is unreachable.",
            "",
            "Examples:",
            "  fileswarm peer alice",
            "  fileswarm peer alice --port-range 55000-55015",
            "  fileswarm peer alice --limit-up 2MB/s",
            "  fileswarm peer    use the registered name"
        })
public final class PeerCommand extends AgentCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Your name. Required the first time.")
    String name;

    @Option(names = "--bind", paramLabel = "ADDR", description = "Listen on this address only. Default: all addresses.")
    String bind;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        return runAgent(name, bind);
    }
}
