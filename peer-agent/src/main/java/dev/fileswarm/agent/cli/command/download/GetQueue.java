package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Runs the downloads of one {@code get} in turn. If the agent ends, {@link #runAll} continues with another. */
@NullMarked
final class GetQueue {
    /** Performs one download. */
    interface Transfer {
        GetResult run(AgentService agent, FetchRequest request)
                throws IOException, AgentException, InterruptedException;
    }

    private final Deque<Wanted> remaining;
    private final Destination destination;
    private final Transfer transfer;
    private final Consumer<GetResult> results;
    private final FailuresAmongMany failures;

    /** The content that this command has saved at each path. */
    private final Map<Path, String> saved = new HashMap<>();

    GetQueue(
            List<Wanted> wanted,
            Destination destination,
            Transfer transfer,
            Consumer<GetResult> results,
            FailuresAmongMany failures) {
        this.remaining = new ArrayDeque<>(wanted);
        this.destination = destination;
        this.transfer = transfer;
        this.results = results;
        this.failures = failures;
    }

    /** Runs the remaining downloads. One that fails is added to the failures, and does not stop the others. */
    void runAll(AgentService agent) throws IOException, AgentException, InterruptedException {
        while (!remaining.isEmpty()) {
            try {
                run(agent, remaining.getFirst().request(agent));
            } catch (AgentException e) {
                if (e.is(ErrorCode.AGENT_ENDING)) throw e;
                failures.add(e);
            }
            remaining.removeFirst();
        }
    }

    private void run(AgentService agent, FetchRequest request)
            throws IOException, AgentException, InterruptedException {
        String earlier = saved.get(request.target());
        if (request.content().equals(earlier)) return; // several operands matched it
        if (earlier != null) {
            throw new AgentException(
                    ErrorCode.FILE_EXISTS,
                    "will not overwrite " + request.target() + ", which this command has just downloaded",
                    "download the other one separately, with -o NAME");
        }
        results.accept(transfer.run(agent, request));
        if (!destination.isStdout()) saved.put(request.target(), request.content());
    }
}
