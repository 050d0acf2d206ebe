package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Pushes, and asks a person before the push drops another writer's changes or publishes files that were kept back. */
@NullMarked
final class PushQuestion {
    private PushQuestion() {}

    /** A script is only warned. */
    static PushReport push(Invocation invocation, TreesService trees, PushRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        Confirmation confirmation = new Confirmation(invocation);
        if (!confirmation.isInteractive()) return trees.push(request, listener);
        List<String> shown = new CopyOnWriteArrayList<>();
        AgentListener recording = event -> {
            if (event instanceof AgentEvent.Warning warning) shown.add(warning.text());
            listener.on(event);
        };
        while (true) {
            try {
                return trees.push(
                        request.toBuilder().accepted(List.copyOf(shown)).build(), recording);
            } catch (AgentException e) {
                if (!e.is(ErrorCode.NOT_CONFIRMED) || !confirmation.ask("Push anyway?")) throw e;
            }
        }
    }
}
