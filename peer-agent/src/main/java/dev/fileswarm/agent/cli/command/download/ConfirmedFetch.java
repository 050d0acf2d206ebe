package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** Fetches some of the chunks, asks whether to go on, and fetches the others only then. */
final class ConfirmedFetch {
    private static final Set<String> GO_ON = Set.of("proceed", "yes", "y");

    private final Command command;
    private final AgentService agent;
    private final AgentListener listener;

    ConfirmedFetch(Command command, AgentService agent, AgentListener listener) {
        this.command = command;
        this.agent = agent;
        this.listener = listener;
    }

    /** Such as {@code 50%} or {@code 50}. */
    static int percent(String text) {
        String number = text.strip().replaceFirst("\\s*%$", "");
        if (number.matches("[0-9]{1,3}") && Integer.parseInt(number) <= 100) return Integer.parseInt(number);
        throw CommandFailure.usage("invalid percentage \"" + text + "\" for --confirm-at", "--confirm-at 50%");
    }

    FetchReport run(FetchRequest request, int percent) throws IOException, AgentException, InterruptedException {
        FetchReport part = agent.fetch(request.pausedAfter(percent), listener);
        command.output().progress("");
        if (Path.of(part.file()).equals(request.target())) return part; // there was nothing left to ask about
        int reached = part.complete() ? 100 : (int) (100L * part.heldChunks() / part.chunks());
        String question = request.fileName() + ": " + reached + " % downloaded, " + part.heldChunks() + " of "
                + Count.of(part.chunks(), "chunk") + ". Continue? [y/N] ";
        String answer = command.surroundings()
                .answers()
                .ask(command.output().question(question))
                .orElse("");
        if (GO_ON.contains(answer.toLowerCase(Locale.ROOT))) return agent.fetch(request, listener);
        throw stopped(request, part, reached);
    }

    private static CommandFailure stopped(FetchRequest request, FetchReport part, int reached) {
        return new CommandFailure(
                ErrorCode.STOPPED,
                "stopped " + request.fileName() + " at " + reached + " %",
                part.heldChunks() == 0 ? "nothing was downloaded" : "the partial data is kept in " + part.file(),
                Advice.toRepeat("run the same command again to resume"));
    }
}
