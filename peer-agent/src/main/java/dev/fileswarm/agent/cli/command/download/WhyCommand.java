package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.download.job.StoredDownloads;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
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
        List<StalledSubscription> stalled = stalledSubscriptions();
        List<WhyReport> reports = reportsBeside(stalled);
        if (reports.isEmpty() && stalled.isEmpty()) output().done("no downloads");
        reports.forEach(this::show);
        stalled.forEach(subscription -> subscription.show(output()));
        output().result(Map.of("count", reports.size()));
        return ExitStatus.OK;
    }

    private List<StalledSubscription> stalledSubscriptions() throws IOException, AgentException, InterruptedException {
        List<SubscriptionStatus> all =
                agent().read(agent -> agent.subscriptions().list(), _ -> List.of());
        return StalledSubscription.among(all).stream()
                .filter(subscription -> files.isEmpty() || files.stream().anyMatch(subscription::hasName))
                .toList();
    }

    /** The name of a stalled subscription need not match a download. */
    private List<WhyReport> reportsBeside(List<StalledSubscription> stalled)
            throws IOException, AgentException, InterruptedException {
        try {
            return reports(files);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.DOWNLOAD_NOT_FOUND) || stalled.isEmpty()) throw e;
            List<String> others = files.stream()
                    .filter(name -> stalled.stream().noneMatch(subscription -> subscription.hasName(name)))
                    .toList();
            return others.isEmpty() ? List.of() : reports(others);
        }
    }

    private List<WhyReport> reports(List<String> names) throws IOException, AgentException, InterruptedException {
        List<String> chosen = names.stream().map(surroundings()::absoluteIfPath).toList();
        return agent().read(agent -> agent.downloads().why(chosen), store -> StoredDownloads.why(store, chosen));
    }

    private void show(WhyReport report) {
        output().event("download", RecordFields.of(report));
        long percent = report.totalBytes() == 0 ? 100 : report.bytes() * 100 / report.totalBytes();
        String rate = report.bytesPerSecond() == 0 ? "" : ", " + Count.rate(report.bytesPerSecond());
        DownloadName name = new DownloadName(report.name(), report.reference());
        output().line(name + ": " + percent + " % of " + Sizes.of(report.totalBytes()) + rate);
        String lead = "  ";
        for (Advice bound : Bottlenecks.of(report)) {
            output().paragraph(lead, bound);
            lead = "  also: ";
        }
    }
}
