package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.StandardOutput;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Writes downloads to standard output, one after the other. */
@NullMarked
final class StdoutTransfer implements GetQueue.Transfer {
    private final Command command;
    private final boolean verbose;
    private final boolean isFromHistory;

    /** Outlives an agent that ends in the middle of a download, so that no byte is written twice. */
    private StandardOutput out;

    StdoutTransfer(Command command, boolean verbose, boolean isFromHistory) {
        this.command = command;
        this.verbose = verbose;
        this.isFromHistory = isFromHistory;
        this.out = new StandardOutput(command.surroundings().out());
    }

    @Override
    public GetResult run(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        out.beginAnew();
        try {
            FetchReport report =
                    isFromHistory ? agent.history().stream(request, out) : agent.stream(request, out, listener);
            out.flush();
            nextFile();
            return new GetResult.Streamed(request.fileName(), report, verbose);
        } catch (IOException | AgentException e) {
            command.output().requireWritten(); // a closed pipe or a full disk is the real cause
            if (e instanceof AgentException failed && !failed.is(ErrorCode.AGENT_ENDING)) nextFile();
            throw e;
        }
    }

    private void nextFile() {
        out = new StandardOutput(command.surroundings().out());
    }
}
