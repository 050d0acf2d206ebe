package dev.fileswarm.agent.fleet.serving.state;

import dev.fileswarm.agent.fleet.hook.ActivatedVersion;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.Health;
import org.jspecify.annotations.Nullable;

/**
 * All that a supervisor knows. Only the {@link ServerMachine} derives one state from another.
 *
 * @param served the version on which the server should run and be checked; null for none
 * @param request the request that awaits its reply
 * @param published the health that the supervisor has last published
 */
public record ServerState(
        WorkloadOptions options,
        ServerPhase phase,
        @Nullable Served served,
        ServerEvent.@Nullable Request request,
        @Nullable Health published,
        StartHistory history) {
    record Served(ActivatedVersion version, HealthRules rules) {}

    public static ServerState initial(WorkloadOptions options) {
        return new ServerState(options, new ServerPhase.Idle(), null, null, null, StartHistory.UNKNOWN);
    }

    /** Whether the supervised server takes requests. It does so during a reload, too. */
    public boolean isReady() {
        return options.server() != null
                && switch (phase) {
                    case ServerPhase.Standby _, ServerPhase.InHook _, ServerPhase.Verifying _ -> true;
                    default -> isAnswering();
                };
    }

    /** Whether the check passes, for a supervised server or another. */
    public boolean isAnswering() {
        return phase instanceof ServerPhase.Running
                && served != null
                && served.rules().isAnswering();
    }

    /** Whether the running hook should end early. */
    public boolean isUndone() {
        return phase instanceof ServerPhase.InHook hook && hook.isUndone();
    }
}
