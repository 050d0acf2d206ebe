package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.home.ConfiguredSubscriptions;
import dev.fileswarm.agent.cli.home.DiskSettings;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.fleet.subscription.SubscriptionList;
import dev.fileswarm.agent.fleet.subscription.folder.AbandonedFolders;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Lists this machine's subscriptions. */
@CommandLine.Command(
        name = "subscriptions",
        description = "List the subscriptions of this machine",
        footer = {"", "Examples:", "  fileswarm subscriptions", "  fileswarm subscriptions --json"})
public final class SubscriptionsCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<SubscriptionStatus> statuses =
                agent().read(agent -> agent.subscriptions().list(), _ -> onDisk());
        Table table = new Table(output(), "subscription", "ARTIFACT", "STATE", "VERSION", "FOLDER");
        for (SubscriptionStatus status : statuses) {
            table.add(
                    StatusRows.fields(status),
                    status.artifact(),
                    StatusRows.state(status),
                    StatusRows.versions(status),
                    status.folder());
        }
        table.print("no subscriptions");
        if (!output().isJson())
            statuses.stream()
                    .flatMap(status -> StatusRows.notes(status, output()).stream())
                    .distinct()
                    .forEach(output()::note);
        FolderSettings settings = DiskSettings.folders(config(), surroundings().userHome());
        List<AbandonedFolder> abandoned = AbandonedFolders.find(
                settings,
                statuses.stream()
                        .map(SubscriptionStatus::subscription)
                        .distinct()
                        .toList());
        abandoned.forEach(folder -> output().note(folder.describe(settings)));
        output().result(Map.of("count", statuses.size()));
        return ExitStatus.OK;
    }

    private List<SubscriptionStatus> onDisk() throws AgentException, IOException {
        return SubscriptionList.load(
                        home().folder(),
                        ConfiguredSubscriptions.read(config(), surroundings().userHome()))
                .statusesOnDisk();
    }
}
