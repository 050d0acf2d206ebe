package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

@CommandLine.Command(
        name = "pause",
        description = "Pause downloads or synced folders",
        footer = {
            "",
            "The partial data is kept and still served. A download stays paused, even across restarts, until \"fileswarm resume\".",
            "A paused sync neither publishes nor fetches changes, and --all includes the syncs.",
            "",
            "Examples:",
            "  fileswarm pause big.iso",
            "  fileswarm pause ~/paper",
            "  fileswarm pause --all"
        })
public final class PauseCommand extends DownloadCommand {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<DownloadStatus> paused = setSyncsPaused(true) ? downloads().pause(chosen()) : List.of();
        for (DownloadStatus download : paused) output().done("paused " + DownloadTable.standing(download));
        return tell(paused, "no download is running");
    }
}
