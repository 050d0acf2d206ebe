package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.DuplicateIdentity;
import dev.fileswarm.agent.app.daemon.HomeMeter;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.MountRows;
import dev.fileswarm.agent.cli.access.OwnAgent;
import dev.fileswarm.agent.cli.access.SharedHome;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;

@CommandLine.Command(
        name = "status",
        description = "Show the status of the agent",
        footer = {"", "Examples:", "  fileswarm status", "  fileswarm status --json"})
public final class StatusCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, AgentException {
        Optional<LocalApiAddress> address = agent().address();
        if (address.isEmpty()) return notRunning();
        AgentService agent = new LocalApiClient(address.get()).agent();
        AgentStatus status;
        try {
            status = agent.status();
        } catch (ConnectException e) { // it ended a moment ago, or was killed
            return notRunning();
        }
        output().line(status.name() + " at " + status.tracker() + ": " + status.trackerState());
        output().line("listening on " + ports(status) + ", " + Count.of(status.links(), "connection"));
        WatchReport watches = address.get().isOfThisRelease() ? WatchReport.of(invocation()) : WatchReport.NONE;
        output().line((address.get().isOfThisRelease()
                        ? countShared(status, watches)
                        : Count.of(status.shares(), "file"))
                + " shared, "
                + Count.of(status.downloads(), "download")
                + " running, "
                + Sizes.of(status.uploadedBytes()) + " uploaded");
        output().line("agent version " + status.version());
        if (Boolean.TRUE.equals(status.duplicateIdentity())) output().warn(DuplicateIdentity.warning(status.name()));
        Map<String, Object> fields = RecordFields.of(status);
        fields.put("running", true);
        printDetails(address.get(), agent, status, watches, fields);
        output().result(fields);
        return ExitStatus.OK;
    }

    /** An agent of another release tells only its status, and stays as it is. */
    private void printDetails(
            LocalApiAddress address,
            AgentService agent,
            AgentStatus status,
            WatchReport watches,
            Map<String, Object> fields)
            throws IOException {
        try {
            address.requireThisRelease();
        } catch (AgentException e) {
            output().warn(Advice.of(e.getMessage() + ", so its subscriptions and watches are not shown; ")
                    .and(e.advice()));
            return;
        }
        SubscriptionHealth.of(agent()).warnings(output()).forEach(output()::warn);
        printHistory(agent, fields);
        fields.putAll(watches.print(
                output(), status.trackerState().equals(AgentStatus.CONNECTED) ? watches.members(agent) : Map.of()));
        printMounts(agent, fields);
        // Counting would wait for the tracker's first answer.
        if (!output().isJson() && !status.trackerState().equals(AgentStatus.SIGNING_IN)) noteUnread(agent);
    }

    private void printMounts(AgentService agent, Map<String, Object> fields) throws IOException {
        try {
            new MountRows(invocation()).print(agent.mounts().list(), fields);
        } catch (AgentException | AgentEndedException | ConnectException e) {
            // It has just ended.
        }
    }

    private void noteUnread(AgentService agent) throws IOException {
        long count;
        try {
            count = agent.people().unread().stream()
                    .filter(entry -> entry.notice().isForInbox())
                    .count();
        } catch (AgentException | AgentEndedException | ConnectException e) {
            return; // it has just ended
        }
        if (count > 0)
            output().note(Advice.of(Count.of(count, "unread message") + "; see \"")
                    .command("inbox")
                    .and("\""));
    }

    private void printHistory(AgentService agent, Map<String, Object> fields) throws IOException {
        HistoryUsage usage;
        HomeUsage space;
        try {
            usage = agent.history().usage();
            space = agent.history().homeUsage();
        } catch (AgentException | AgentEndedException | ConnectException e) {
            return; // it has just ended
        }
        fields.put("history", RecordFields.of(usage));
        printHistory(usage);
        printSpace(space, fields);
    }

    private void printSpace(HomeUsage space, Map<String, Object> fields) {
        fields.put("space", RecordFields.of(space));
        output().line("home: " + Sizes.of(space.bytes())
                + space.kinds().entrySet().stream()
                        .map(kind -> kind.getKey() + " " + Sizes.of(kind.getValue()))
                        .collect(Collectors.joining(", ", " (", ")")));
        for (HomeUsage.Unprotected folder : space.unprotected())
            output().line("only here and unprotected: " + Sizes.of(folder.bytes()) + " in "
                    + Count.of(folder.files(), "file") + " of " + Printable.escaped(folder.path()));
    }

    private void printHistory(HistoryUsage usage) {
        if (usage.since() == null) return;
        // Each disk has its own budget.
        String budget = usage.elsewhere().isEmpty() ? " of " + Sizes.of(usage.budgetBytes()) : "";
        output().line("history: " + Sizes.of(usage.bytes()) + budget + ", back to "
                + Times.local(usage.since().toString()));
        for (HistoryUsage.Elsewhere part : usage.elsewhere())
            output().line("  " + Sizes.of(part.bytes()) + " of it in " + Printable.escaped(part.path()));
    }

    /** An artifact counts once, however many versions and copies of it are served. A sync has no served copy. */
    private String countShared(AgentStatus status, WatchReport watches) throws IOException {
        Map<ArtifactId, Boolean> isFile = new HashMap<>();
        for (ServedTree copy : StoredTrees.served(home().file(HomeFile.STORE)))
            isFile.merge(copy.artifact(), copy.isFile(), Boolean::logicalAnd);
        watches.watches().forEach(watch -> isFile.putIfAbsent(watch.artifact(), false));
        int folders = Collections.frequency(isFile.values(), false);
        int files = status.shares() + isFile.size() - folders;
        if (folders == 0) return Count.of(files, "file");
        return Count.of(folders, "folder") + (files == 0 ? "" : " and " + Count.of(files, "file"));
    }

    /** Where peers reach the agent. */
    static String ports(AgentStatus status) {
        String tcp = "TCP port " + status.tcpPort();
        return status.udpPort() == null ? tcp : tcp + " and UDP port " + status.udpPort();
    }

    private ExitStatus notRunning() throws IOException {
        SharedHome.describe(home()).ifPresent(output()::warn);
        output().line("the agent is not running");
        WatchReport.of(invocation()).print(output());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("running", false);
        fields.put("home", home().folder());
        MountRows mounts = new MountRows(invocation());
        mounts.print(mounts.withoutAgent(), fields);
        storedHistory().filter(usage -> usage.since() != null).ifPresent(usage -> {
            fields.put("history", RecordFields.of(usage));
            printHistory(usage);
        });
        if (Files.isDirectory(home().file(HomeFile.STORE)))
            printSpace(new HomeMeter(home().folder()).measure(List.of()), fields);
        output().result(fields);
        return ExitStatus.OK;
    }

    /** A plain {@code get} fills history without leaving an agent behind. */
    private Optional<HistoryUsage> storedHistory() {
        try {
            return Optional.of(HistoryStore.usageOf(
                    home().file(HomeFile.STORE),
                    OwnAgent.historySize(invocation().config())));
        } catch (IOException | CommandFailure e) {
            return Optional.empty(); // doctor reports a home or settings that cannot be read
        }
    }
}
