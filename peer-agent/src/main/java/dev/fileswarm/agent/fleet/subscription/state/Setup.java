package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import java.util.Objects;

/**
 * What stays the same while a subscriber runs.
 *
 * @param agent tells this agent from others that use the folder
 */
public record Setup(Subscription subscription, Reference reference, String agent) {

    /** A check or a server counts as a hook, since it also judges a switch. */
    boolean hasOwnHook() {
        return subscription.judgesSwitches();
    }

    /** Changes with the options that can make an update fail. Folders store it. */
    int settings() {
        int hash = Objects.hash(
                subscription.workload().onUpdate(),
                subscription.workload().timeoutSeconds(),
                subscription.storage().maxBytes(),
                subscription.storage().outsideLinks());
        HealthCheck check = subscription.workload().check();
        ServerCommand server = subscription.workload().server();
        if (check != null) hash = Objects.hash(hash, check.target(), check.timeoutSeconds());
        if (check != null && check.startup() != null) hash = Objects.hash(hash, check.startup());
        PathSelection paths = subscription.paths();
        if (paths.hasPatterns()) hash = Objects.hash(hash, paths.include(), paths.exclude());
        return server == null ? hash : Objects.hash(hash, server.command());
    }
}
