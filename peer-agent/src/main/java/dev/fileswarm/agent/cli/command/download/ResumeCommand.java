package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

@CommandLine.Command(
        name = "resume",
        description = "Resume paused or failed downloads, or synced folders",
        footer = {
            "",
            "They continue in the background agent, which is started if needed. \"fileswarm downloads\" shows their progress.",
            "",
            "Examples:",
            "  fileswarm resume big.iso",
            "  fileswarm resume ~/paper",
            "  fileswarm resume --all"
        })
public final class ResumeCommand extends DownloadCommand {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<DownloadStatus> resumed = setSyncsPaused(false) ? downloads().resume(chosen()) : List.of();
        for (DownloadStatus download : resumed) output().done("resumed " + DownloadTable.standing(download));
        return tell(resumed, "nothing is paused");
    }
}
