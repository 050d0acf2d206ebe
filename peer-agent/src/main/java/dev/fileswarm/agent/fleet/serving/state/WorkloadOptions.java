package dev.fileswarm.agent.fleet.serving.state;

import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import org.jspecify.annotations.Nullable;

/**
 * What a user runs on the linked version: a hook, a check and a server, each of them optional.
 *
 * @param timeoutSeconds limits the hook, and then the wait for the check
 */
public record WorkloadOptions(
        @Nullable String onUpdate,
        @Nullable HealthCheck check,
        @Nullable ServerCommand server,
        long timeoutSeconds) {
    public boolean monitorsHealth() {
        return check != null || server != null;
    }

    public boolean judgesSwitches() {
        return onUpdate != null || monitorsHealth();
    }

    /** By how much a switch can outlast the timeout, with its reload, its stop, a busy port and the checks that hang. */
    public long extraSeconds() {
        long reload = onUpdate == null ? 0 : timeoutSeconds;
        long lastChecks = check == null ? 0 : check.timeoutSeconds() * (hasStartupCheck() ? 2 : 1);
        if (server == null) return check == null ? 0 : reload + lastChecks;
        return 2 * reload
                + 3 * lastChecks
                + server.drain()
                        .plus(server.stopTimeout())
                        .plus(ServerMachine.PORT_TIMEOUT)
                        .toSeconds();
    }

    boolean hasStartupCheck() {
        return check != null && check.startup() != null;
    }
}
