package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "logout",
        description = "Stop the agent and sign out",
        footer = {
            "",
            "The name stays registered to your key. Sign in again with \"fileswarm register NAME\".",
            "",
            "Examples:",
            "  fileswarm logout",
            "  fileswarm --as bob logout"
        })
public final class LogoutCommand extends Command {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Your name; the command fails if it does not match.")
    String name;

    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        PeerName self = Leaving.begin(invocation(), name);
        boolean wasSignedIn = Leaving.signOut(invocation());
        output().done(self + (wasSignedIn ? " is offline" : " was not signed in"));
        output().result(Map.of("name", self, "wasSignedIn", wasSignedIn));
        return ExitStatus.OK;
    }
}
