package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

@CommandLine.Command(
        name = "pause",
        description = "Pause downloads",
        footer = {
            "",
            "The partial data is kept and still served. A download stays paused, even across restarts, until \"fileswarm resume\".",
            "",
            "Examples:",
            "  fileswarm pause big.iso",
            "  fileswarm pause --all"
        })
public final class PauseCommand extends DownloadCommand {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<DownloadStatus> paused = downloads().pause(chosen());
        for (DownloadStatus download : paused) output().done("paused " + DownloadTable.standing(download));
        return tell(paused, "no download is running");
    }
}
