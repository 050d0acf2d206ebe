package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.app.daemon.DuplicateIdentity;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.SharedHome;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.HistoryUsage;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;

@CommandLine.Command(
        name = "status",
        description = "Show the status of the agent",
        footer = {"", "Examples:", "  fileswarm status", "  fileswarm status --json"})
public final class StatusCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, AgentException {
        Optional<AgentService> agent = agent().running();
        if (agent.isEmpty()) return notRunning();
        AgentStatus status;
        try {
            status = agent.get().status();
        } catch (ConnectException e) { // it ended a moment ago, or was killed
            return notRunning();
        }
        output().line(status.name() + " at " + status.tracker() + ": " + status.trackerState());
        output().line(output().wording("listening on ", "reachable on ") + ports(status) + ", "
                + Count.of(status.links(), output().wording("connection", "link")));
        output().line(Count.of(status.shares(), "file") + servedArtifacts() + " shared, "
                + Count.of(status.downloads(), "download")
                + " running, "
                + Sizes.of(status.uploadedBytes()) + output().wording(" uploaded", " given to others"));
        output().line("agent version " + Objects.requireNonNullElse(status.version(), "before 0.3.0"));
        if (Boolean.TRUE.equals(status.duplicateIdentity())) output().warn(DuplicateIdentity.warning(status.name()));
        SubscriptionHealth.of(agent()).warnings(output()).forEach(output()::warn);
        Map<String, Object> fields = RecordFields.of(status);
        fields.put("running", true);
        printHistory(agent.get(), fields);
        fields.putAll(WatchReport.of(invocation()).print(output()));
        if (output().isForPerson()) noteUnread(agent.get());
        output().result(fields);
        return ExitStatus.OK;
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

    /** A pipe gets no new line on stdout. */
    private void printHistory(AgentService agent, Map<String, Object> fields) throws IOException {
        HistoryUsage usage;
        try {
            usage = agent.history().usage();
        } catch (AgentException | AgentEndedException | ConnectException e) {
            return; // it is of an earlier release, or has just ended
        }
        fields.put("history", RecordFields.of(usage));
        if (usage.since() == null || output().isJson()) return;
        String line = "history: " + Sizes.of(usage.bytes()) + " of " + Sizes.of(usage.budgetBytes()) + ", back to "
                + Times.local(usage.since().toString());
        if (output().isForPerson()) output().line(line);
        else output().note(line);
    }

    /** Scripts rely on the line without them. */
    private String servedArtifacts() throws IOException {
        if (!output().isForPerson()) return "";
        long count = StoredTrees.served(home().file(HomeFile.STORE)).stream()
                .map(ServedTree::artifact)
                .distinct()
                .count();
        return count == 0 ? "" : " and " + Count.of(count, "artifact");
    }

    /** Where peers reach the agent. */
    static String ports(AgentStatus status) {
        String tcp = "TCP port " + status.tcpPort();
        return status.udpPort() == null ? tcp : tcp + " and UDP port " + status.udpPort();
    }

    private ExitStatus notRunning() throws IOException {
        SharedHome.describe(home()).ifPresent(output()::warn);
        output().line(output().wording("the agent is not running", "no agent runs for " + home().folder()));
        WatchReport.of(invocation()).print(output());
        output().result(Map.of("running", false, "home", home().folder()));
        return ExitStatus.OK;
    }
}
