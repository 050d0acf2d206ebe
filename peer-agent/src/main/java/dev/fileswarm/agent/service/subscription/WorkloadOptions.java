package dev.fileswarm.agent.service.subscription;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a user runs on the linked version: a hook, a check and a server, each of them optional.
 *
 * @param timeoutSeconds limits the hook, and then the wait for the check
 */
@NullMarked
public record WorkloadOptions(
        @Nullable String onUpdate,
        @Nullable HealthCheck check,
        @Nullable ServerCommand server,
        long timeoutSeconds) {
    public static final WorkloadOptions NONE = ofHook(null);

    public WorkloadOptions {
        if (timeoutSeconds < 1) throw new IllegalArgumentException("the hook's timeout must be at least 1 second");
        if (onUpdate != null && onUpdate.isBlank()) throw new IllegalArgumentException("the hook's command is empty");
    }

    public static WorkloadOptions ofHook(@Nullable String command) {
        return new WorkloadOptions(command, null, null, Subscription.DEFAULT_HOOK_TIMEOUT.toSeconds());
    }

    public boolean monitorsHealth() {
        return check != null || server != null;
    }

    public boolean judgesSwitches() {
        return onUpdate != null || monitorsHealth();
    }

    /** By how much a switch can outlast the timeout, with its reload, its stop, a busy port and the checks that hang. */
    public long extraSeconds(Duration portTimeout) {
        long reload = onUpdate == null ? 0 : timeoutSeconds;
        long lastChecks = check == null ? 0 : check.timeoutSeconds() * (hasStartupCheck() ? 2 : 1);
        if (server == null) return check == null ? 0 : reload + lastChecks;
        return 2 * reload
                + 3 * lastChecks
                + server.drain().plus(server.stopTimeout()).plus(portTimeout).toSeconds();
    }

    public boolean hasStartupCheck() {
        return check != null && check.startup() != null;
    }
}
