package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "cancel",
        description = "Cancel downloads",
        footer = {
            "",
            "Removes them from the list. Partial data is kept, so a later \"fileswarm get\" resumes it. Finished files are never deleted.",
            "",
            "Examples:",
            "  fileswarm cancel big.iso",
            "  fileswarm cancel big.iso --delete",
            "  fileswarm cancel --all"
        })
public final class CancelCommand extends DownloadCommand {
    @Option(names = "--delete", description = "Delete the partial data too, also of an earlier cancel.")
    boolean delete;

    @Override
    boolean deletesData() {
        return delete;
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<DownloadStatus> cancelled = new ArrayList<>();
        for (DownloadStatus download : downloads().cancel(chosen(), delete)) {
            if (download.state().equals(DownloadStatus.DELETED)) {
                output().note("deleted the partial data of "
                        + Printable.escaped(pathOf(download).toString()));
            } else {
                output().done(DownloadTable.cancellation(download));
                cancelled.add(download);
            }
        }
        List<String> kept = cancelled.stream()
                .filter(CancelCommand::leavesPartialData)
                .map(download -> ShellWord.of(pathOf(download)))
                .toList();
        if (!kept.isEmpty() && !delete) {
            output().note(Advice.of("the partial data is kept for a later get; to delete it: ")
                    .command("cancel " + (all && kept.size() > 1 ? "--all" : String.join(" ", kept)) + " --delete"));
        }
        return tell(cancelled, "no downloads");
    }

    private static Path pathOf(DownloadStatus download) {
        return Path.of(download.folder(), download.name());
    }

    private static boolean leavesPartialData(DownloadStatus download) {
        return download.bytes() > 0
                && download.reference() == null
                && !download.state().equals(DownloadStatus.FINISHED)
                && !download.state().equals(DownloadStatus.PARTIAL);
    }
}
