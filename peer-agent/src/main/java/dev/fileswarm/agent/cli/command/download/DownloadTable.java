package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.download.job.StoredDownloads;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.event.PeerShare;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows how downloads stand. */
public final class DownloadTable {
    private DownloadTable() {}

    /** In a pipe, the column FILE always has the file name, and the reference goes to stderr. */
    static void show(Output output, List<DownloadStatus> downloads, String whenEmpty) {
        Table table = new Table(output, "download", "FILE", "STATE", "DONE", "SIZE", "SPEED", "LEFT", "")
                .optional("LEFT", "SIZE", "SPEED");
        Map<String, Long> countByName = downloads.stream()
                .collect(Collectors.groupingBy(download -> name(download).toString(), Collectors.counting()));
        for (DownloadStatus download : downloads) {
            String name = output.isForPerson() ? name(download).toString() : download.name();
            boolean needsPath = output.isForPerson() && countByName.getOrDefault(name, 0L) > 1;
            table.add(
                    RecordFields.of(download),
                    needsPath ? Path.of(download.folder(), download.name()).toString() : name,
                    download.state(),
                    percent(download),
                    Sizes.of(output.isForPerson() ? selectedBytes(download) : download.totalBytes()),
                    download.bytesPerSecond() == 0 ? "-" : Count.rate(download.bytesPerSecond()),
                    download.secondsLeft() == null ? "-" : Sizes.time(download.secondsLeft()),
                    remark(download));
        }
        table.print(whenEmpty);
        if (output.isForPerson() || output.isJson()) return;
        for (DownloadStatus download : downloads) {
            if (download.reference() != null) output.note(download.name() + " is " + download.reference());
        }
    }

    /** The total of a finished part is that of its whole version, which scripts may rely on. */
    private static long selectedBytes(DownloadStatus download) {
        FetchReport report = download.report();
        return report == null || report.tree() == null
                ? download.totalBytes()
                : report.tree().size();
    }

    private static DownloadName name(DownloadStatus download) {
        return new DownloadName(download.name(), download.reference());
    }

    /** In one line, for where a table has no room. */
    public static String line(DownloadStatus download) {
        String speed = download.bytesPerSecond() == 0 ? "" : "  " + Count.rate(download.bytesPerSecond());
        String left = download.secondsLeft() == null ? "" : "  " + Sizes.time(download.secondsLeft()) + " left";
        String state = download.state().equals(DownloadStatus.RUNNING) ? "" : "  " + download.state();
        String remark = remark(download);
        return name(download) + "  " + percent(download) + " of " + Sizes.of(download.totalBytes()) + speed + left
                + state + (remark.isEmpty() ? "" : "  " + remark);
    }

    /** How far it had come when something was done to it; what it does from now on is not known yet. */
    static String standing(DownloadStatus download) {
        String problem = download.problem() == null ? "" : "; last error: " + download.problem();
        return name(download) + " at " + percent(download) + " of " + Sizes.of(download.totalBytes()) + problem;
    }

    /** A failed update may have all of its data, so the sentence gives its state instead of a percentage. */
    static String cancellation(DownloadStatus download) {
        DownloadName name = name(download);
        if (download.state().equals(DownloadStatus.FINISHED))
            return "removed the finished download of " + name + " from the list";
        if (download.problem() != null) return "cancelled the failed download of " + name + ": " + download.problem();
        return "cancelled " + standing(download);
    }

    private static String percent(DownloadStatus download) {
        long total = download.totalBytes();
        return (total == 0 ? 100 : download.bytes() * 100 / total) + " %";
    }

    private static String remark(DownloadStatus download) {
        if (download.problem() != null) return download.problem() + "; \"resume\" retries";
        if (StoredDownloads.QUEUED.equals(download.waitingFor())) return "resumes when the agent starts";
        if (download.waitingFor() != null && !download.waitingFor().equals(download.state()))
            return download.waitingFor();
        if (download.state().equals(DownloadStatus.FINISHED)) return download.folder();
        if (download.state().equals(DownloadStatus.PARTIAL))
            return "has the requested chunks; \"resume\" downloads the rest";
        return download.peers().stream().map(PeerShare::peer).collect(Collectors.joining(", "));
    }
}
