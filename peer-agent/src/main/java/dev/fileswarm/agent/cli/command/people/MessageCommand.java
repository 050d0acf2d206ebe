package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.TextArguments;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "message",
        description = "Send a message to a machine",
        footer = {
            "",
            "The tracker stores the message until it is delivered. Put options before NAME. Starts the agent if",
            "needed, to receive replies.",
            "",
            "Examples:",
            "  fileswarm message bob the build is ready"
        })
public final class MessageCommand extends Command implements TextArguments.TakesText {
    @Parameters(index = "0", paramLabel = "NAME", description = "The recipient.")
    String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TEXT", description = "The message.")
    List<String> text;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        String said = TextArguments.joined(text);
        NamedPeer.people(invocation(), name).message(name, said);
        output().done("sent to " + name);
        output().result(Map.of("to", name));
        return ExitStatus.OK;
    }
}
