package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.service.Subscription;
import java.util.Objects;

/**
 * What stays the same while a subscriber runs.
 *
 * @param agent tells this agent from others that use the folder
 */
public record Setup(Subscription subscription, Reference reference, String agent) {

    boolean hasOwnHook() {
        return subscription.onUpdate() != null;
    }

    /** Changes with the options that can make an update fail. Folders store it. */
    int settings() {
        return Objects.hash(
                subscription.onUpdate(),
                subscription.hookTimeoutSeconds(),
                subscription.maxBytes(),
                subscription.outsideLinks());
    }
}
