package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

@CommandLine.Command(
        name = "stop",
        description = "Stop the agent",
        footer = {"", "Examples:", "  fileswarm stop", "  fileswarm stop --home /srv/fileswarm"})
public final class StopCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        Optional<WatchReport> watches = watches();
        boolean wasRunning = Leaving.stopAgent(invocation());
        watches.ifPresent(report -> report.warnOfUnsent(output()));
        output().done(wasRunning ? "stopped" : "the agent is not running");
        output().result(Map.of("stopped", wasRunning));
        return ExitStatus.OK;
    }

    /** An agent that cannot tell has to be stopped all the same. Asking one of an earlier release would restart it. */
    private Optional<WatchReport> watches() {
        try {
            if (invocation().agent().ofThisRelease().isEmpty()) return Optional.empty();
            return Optional.of(WatchReport.of(invocation()));
        } catch (IOException | CommandFailure e) {
            return Optional.empty();
        }
    }
}
