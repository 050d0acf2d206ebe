package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.TextArguments;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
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

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "TEXT",
            description = "The message, or - to read it from stdin.")
    List<String> text;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        String said = TextArguments.read(text, invocation());
        NamedPeer.people(invocation(), name).message(name, said);
        boolean waits = !output().isJson() && isOffline();
        output().done("sent to " + name + (waits ? ", who is offline; the tracker will deliver it later" : ""));
        output().result(Map.of("to", name));
        return ExitStatus.OK;
    }

    private boolean isOffline() {
        try {
            return !NamedPeer.find(invocation(), Names.parse(name)).online();
        } catch (IOException | CommandFailure e) {
            return false; // the message is sent, and a failure would make the user repeat it
        }
    }
}
