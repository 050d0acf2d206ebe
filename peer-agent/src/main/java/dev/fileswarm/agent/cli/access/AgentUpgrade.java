package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.platform.process.Processes;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces an agent of an earlier release, as is left running by a package upgrade. Only an agent that a command has started in
 * the background is replaced: a terminal, a container or a service manager owns any other.
 */
@NullMarked
final class AgentUpgrade {
    private AgentUpgrade() {}

    /** Restarts an outdated agent with its options and its current limits, unless something else owns it. */
    static void restartIfOutdated(Invocation invocation, LocalApiAddress address)
            throws AgentException, IOException, InterruptedException {
        if (address.revision() >= LocalApiAddress.REVISION) return;
        List<String> arguments = backgroundArguments(address, invocation.home());
        if (arguments.isEmpty()) return;
        Limits limits = stop(address, invocation.home());
        invocation.output().note("restarting the agent, which was of an earlier release");
        BackgroundAgent.start(invocation, arguments, _ -> {}).limit(limits);
    }

    private static Limits stop(LocalApiAddress address, Home home)
            throws AgentException, IOException, InterruptedException {
        Limits limits = new Limits(null, null);
        try {
            AgentService agent = new LocalApiClient(address).agent();
            requireIdle(agent.status());
            TrafficStatus traffic = agent.traffic();
            limits = new Limits(traffic.upLimit(), traffic.downLimit());
        } catch (AgentEndedException | ConnectException e) {
            // another command is restarting it too
        }
        Leaving.stop(address, home);
        return limits;
    }

    /** A command of the earlier release that waits for a download could not continue with the new agent. */
    private static void requireIdle(AgentStatus status) throws AgentException {
        if (status.downloads() == 0) return;
        throw ErrorCode.OTHER_VERSION.exception(
                "the running agent is of an earlier release, and is not restarted while it downloads",
                Advice.toRepeat("repeat the command when the downloads have finished, or first run \"")
                        .command("stop")
                        .and("\""));
    }

    /** Returns the arguments of this user's background agent. Empty for any other. */
    private static List<String> backgroundArguments(LocalApiAddress address, Home home) {
        if (!BackgroundAgent.isStartedByCommand(address, home)) return List.of();
        return Processes.current().arguments(address.pid()).stream()
                .dropWhile(word -> !word.equals("peer"))
                .toList();
    }
}
