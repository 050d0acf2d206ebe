package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.home.DiskSettings;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.fleet.subscription.folder.AbandonedFolders;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.service.subscription.Subscription;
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
        Subscription removed = agent().call(agent -> unsubscribe(agent.subscriptions()));
        output().done("unsubscribed from " + removed.reference() + "; the files in " + removed.folder()
                + (willBeDeleted(removed) ? " will be deleted, since delete-abandoned is set" : " stay"));
        output().result(Map.of("reference", removed.reference(), "folder", removed.folder()));
        return ExitStatus.OK;
    }

    /** Goes by the path, since the agent may have deleted the folder already. */
    private boolean willBeDeleted(Subscription removed) {
        FolderSettings settings = DiskSettings.folders(config(), surroundings().userHome());
        return settings.deletesAbandoned() && AbandonedFolders.isInReach(settings, removed);
    }

    /** A relative path looks like a reference, so it is tried second. */
    private Subscription unsubscribe(SubscriptionsService subscriptions)
            throws AgentException, IOException, InterruptedException {
        try {
            return subscriptions.unsubscribe(word);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.SUBSCRIPTION_NOT_FOUND) || word.isEmpty()) throw e;
            Path folder = surroundings().resolve(PathNames.current().parse(word));
            if (!Files.isDirectory(folder)) throw e;
            return subscriptions.unsubscribe(folder.toString());
        }
    }
}
