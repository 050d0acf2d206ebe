package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.StandardOutput;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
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

    /** Whether the data may appear on the terminal of stderr, directly or through a program such as {@code head}. */
    private final boolean sharesTerminal;

    /** Outlives an agent that ends in the middle of a download, so that no byte is written twice. */
    private StandardOutput out;

    StdoutTransfer(Command command, boolean verbose, boolean isFromHistory) {
        this.command = command;
        this.verbose = verbose;
        this.isFromHistory = isFromHistory;
        Surroundings surroundings = command.surroundings();
        this.sharesTerminal = surroundings.errIsTerminal()
                && (surroundings.outIsTerminal() || ProcessOutput.isPipe(surroundings.out()));
        this.out = newOutput(command, sharesTerminal);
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
            return new GetResult.Streamed(request.fileName(), report, verbose, /* hasSummary= */ !sharesTerminal);
        } catch (IOException | AgentException e) {
            command.output().requireWritten(); // a closed pipe or a full disk is the real cause
            if (e instanceof AgentException failed && !failed.is(ErrorCode.AGENT_ENDING)) nextFile();
            throw e;
        }
    }

    private void nextFile() {
        out = newOutput(command, sharesTerminal);
    }

    private static StandardOutput newOutput(Command command, boolean sharesTerminal) {
        return new StandardOutput(command.surroundings().out(), () -> {
            if (sharesTerminal) command.output().stopDrawing();
        });
    }
}
