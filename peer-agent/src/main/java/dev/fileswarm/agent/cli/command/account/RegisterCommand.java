package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "register",
        description = "Register a name at the tracker, or sign in",
        footer = {
            "",
            "A name has 1 to 32 letters, digits, \".\", \"_\" or \"-\", and starts with a letter or digit. It belongs to your key,",
            "which is created on first use, until you run \"fileswarm deregister\".",
            "",
            "Examples:",
            "  fileswarm register alice",
            "  fileswarm --as bob register bob    a second identity on this machine",
            "  fileswarm --tracker http://192.168.1.5:8420 register alice"
        })
public final class RegisterCommand extends Command {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name to register.")
    String name;

    @Override
    protected ExitStatus run() throws IOException, AgentException {
        PeerName wanted = Names.parse(name);
        output().result(new Registration(this, output()::done)
                .register(wanted, invocation().tracker().info()));
        return ExitStatus.OK;
    }
}
