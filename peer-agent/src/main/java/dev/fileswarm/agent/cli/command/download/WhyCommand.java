package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.HomeState;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.BoundLines;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriptionStatus;
import dev.fileswarm.agent.service.WhyReport;
import dev.fileswarm.agent.sharing.download.job.StoredDownloads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "why",
        description = "Explain why a download is slow",
        footer = {
            "",
            "Names the bottleneck first: a rate limit, the disk, a link, or busy or missing machines. The lines after it would limit the download next. It uses measurements from the last few seconds, and sends no test traffic.",
            "",
            "Examples:",
            "  fileswarm why big.iso",
            "  fileswarm why 3f2a91bc",
            "  fileswarm why --json"
        })
public final class WhyCommand extends Command {
    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Name, path or content id (8 or more digits) of a download (default: all).")
    List<String> files = List.of();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<String> chosen = files.stream().map(surroundings()::absoluteIfPath).toList();
        List<WhyReport> reports = HomeState.read(
                home(), agent -> agent.downloads().why(chosen), store -> StoredDownloads.why(store, chosen));
        List<SubscriptionStatus> waiting = chosen.isEmpty() ? waitingSubscriptions() : List.of();
        if (reports.isEmpty() && (waiting.isEmpty() || !output().isForPerson())) output().done("no downloads");
        reports.forEach(this::show);
        waiting.forEach(this::showWaiting);
        output().result(Map.of("count", reports.size()));
        return ExitStatus.OK;
    }

    /** A subscription has no download to report on until it has the version's index. */
    private List<SubscriptionStatus> waitingSubscriptions() throws IOException, AgentException, InterruptedException {
        List<SubscriptionStatus> all =
                HomeState.read(home(), agent -> agent.subscriptions().list(), _ -> List.of());
        return all.stream()
                .filter(status ->
                        status.wantedVersion() != null && status.progress().state() == SubscriberProgress.State.WAITING)
                .toList();
    }

    private void showWaiting(SubscriptionStatus status) {
        Advice reason = status.progress().reason() == null
                ? Advice.of("the download is starting")
                : status.progress().explanation();
        output().event("waiting", Map.of("artifact", status.artifact(), "why", reason.text()));
        String heading = status.artifact() + ": waiting for v" + status.wantedVersion();
        if (output().isForPerson()) {
            output().line(heading);
            output().paragraph("  ", reason);
        } else if (!output().isJson()) {
            output().note(Advice.of(heading + ": ").and(reason)); // piped stdout lists only downloads
        }
    }

    private void show(WhyReport report) {
        output().event("download", RecordFields.of(report));
        long percent = report.totalBytes() == 0 ? 100 : report.bytes() * 100 / report.totalBytes();
        String rate = report.bytesPerSecond() == 0 ? "" : ", " + Count.rate(report.bytesPerSecond());
        output().line(report.name() + ": " + percent + " % of " + Sizes.of(report.totalBytes()) + rate);
        String lead = "  ";
        for (Advice bound : output().isForPerson() ? Bottlenecks.of(report) : BoundLines.of(report)) {
            output().paragraph(lead, bound);
            lead = "  also: ";
        }
    }
}
