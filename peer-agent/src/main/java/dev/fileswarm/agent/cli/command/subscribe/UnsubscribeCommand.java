package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.cli.access.FetchingAgent;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.SubscriptionsService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Ends a subscription. */
@CommandLine.Command(
        name = "unsubscribe",
        description = "Stop following a tag, and keep the files",
        footer = {
            "",
            "The downloaded versions stay on disk, and are served until you withdraw or delete them.",
            "",
            "Examples:",
            "  fileswarm unsubscribe anna/model",
            "  fileswarm unsubscribe /srv/model"
        })
public final class UnsubscribeCommand extends Command {
    @Parameters(index = "0", paramLabel = "OWNER/NAME[:TAG]|DIR", description = "The subscription, or its folder.")
    String word = "";

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Subscription removed = FetchingAgent.lookUp(invocation(), agent -> unsubscribe(agent.subscriptions()));
        output().done("unsubscribed from " + removed.reference() + "; the files in " + removed.folder() + " stay");
        output().result(Map.of("reference", removed.reference(), "folder", removed.folder()));
        return ExitStatus.OK;
    }

    /** A relative path looks like a reference, so it is tried second. */
    private Subscription unsubscribe(SubscriptionsService subscriptions)
            throws AgentException, IOException, InterruptedException {
        try {
            return subscriptions.unsubscribe(word);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.SUBSCRIPTION_NOT_FOUND) || word.isEmpty()) throw e;
            Path folder = surroundings().resolve(Path.of(word));
            if (!Files.isDirectory(folder)) throw e;
            return subscriptions.unsubscribe(folder.toString());
        }
    }
}
