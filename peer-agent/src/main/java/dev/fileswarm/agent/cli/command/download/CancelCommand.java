package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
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
    @Option(names = "--delete", description = "Delete the partial data too.")
    boolean delete;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<DownloadStatus> cancelled = downloads().cancel(chosen(), delete);
        for (DownloadStatus download : cancelled)
            output().done("cancelled " + DownloadTable.standing(output(), download));
        boolean isLeft = cancelled.stream().anyMatch(CancelCommand::hasUnfinishedFile);
        if (isLeft && !delete) output().note("the partial data is kept for a later get; --delete removes it");
        return tell(cancelled, "no downloads");
    }

    private static boolean hasUnfinishedFile(DownloadStatus download) {
        return download.bytes() > 0 && !download.state().equals(DownloadStatus.FINISHED);
    }
}
