package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Asks a person whether history may give up its recent files for a download that needs their room. */
@NullMarked
record RoomChoice(Invocation invocation, GetQueue.Transfer transfer, boolean mayAsk) implements GetQueue.Transfer {
    @Override
    public GetResult run(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        try {
            return transfer.run(agent, request, listener);
        } catch (AgentException e) {
            Confirmation confirmation = new Confirmation(invocation);
            if (!mayAsk
                    || !e.is(ErrorCode.HISTORY_IN_THE_WAY)
                    || !confirmation.isInteractive()
                    || !confirmation.ask(e.getMessage() + ". Go on?")) throw e;
            return transfer.run(
                    agent, request.with(request.destination().takingHistory(), request.options()), listener);
        }
    }
}
