package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.access.HomeState;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.download.job.StoredDownloads;
import dev.fileswarm.agent.model.Count;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.BoundLines;
import dev.fileswarm.agent.service.WhyReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "why",
        description = "Tells what bounds a download now: a limit, the disk, a link, busy or missing holders.",
        footer = {
            "",
            "What comes first bounds it now; what follows would else, or will before the end. It is",
            "read from what was measured in the last seconds; nothing is sent to find out.",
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
            description = "Downloads, by name, path or the id's first 8 digits or more; all where none is named.")
    List<String> files = List.of();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<String> chosen = files.stream().map(surroundings()::absoluteIfPath).toList();
        List<WhyReport> reports = HomeState.read(
                home(), agent -> agent.downloads().why(chosen), store -> StoredDownloads.why(store, chosen));
        if (reports.isEmpty()) output().done("no downloads");
        reports.forEach(this::show);
        output().result(Map.of("count", reports.size()));
        return ExitStatus.OK;
    }

    private void show(WhyReport report) {
        output().event("download", RecordFields.of(report));
        long percent = report.totalBytes() == 0 ? 100 : report.bytes() * 100 / report.totalBytes();
        String rate = report.bytesPerSecond() == 0 ? "" : ", " + Count.rate(report.bytesPerSecond());
        output().line(report.name() + ": " + percent + " % of " + Sizes.of(report.totalBytes()) + rate);
        String lead = "  ";
        for (String bound : output().isForPerson() ? Bottlenecks.of(report) : BoundLines.of(report)) {
            output().paragraph(lead, bound);
            lead = "  also: ";
        }
    }
}
