package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "unblock",
        description = "Unblock a machine",
        footer = {"", "Examples:", "  fileswarm unblock bob"})
public final class UnblockCommand extends Command {
    @Parameters(index = "0", paramLabel = "NAME", description = "Machine to unblock.")
    String name;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        agent().start().people().unblock(name);
        output().done("unblocked " + name);
        output().result(Map.of("name", name));
        return ExitStatus.OK;
    }
}
