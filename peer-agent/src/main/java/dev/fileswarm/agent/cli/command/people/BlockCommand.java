package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.people.Blocked;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "block",
        description = "Block a machine",
        footer = {
            "",
            "A blocked machine cannot message you or download from you, and sees you as offline. It is not notified.",
            "The block applies at once, even if the tracker is unreachable.",
            "",
            "Examples:",
            "  fileswarm block bob"
        })
public final class BlockCommand extends Command {
    @Parameters(index = "0", paramLabel = "NAME", description = "Machine to block.")
    String name;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Blocked blocked = NamedPeer.people(invocation(), name).block(name);
        output().done(blocked.name() + " is blocked");
        if (blocked.pending()) output().note("the tracker is unreachable; it will be updated when it is back");
        output().result(RecordFields.of(blocked));
        return ExitStatus.OK;
    }
}
