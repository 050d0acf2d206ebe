package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.base.text.Advice;

/** How a subscriber stands with its goal. The cause is for decisions, and the reason is for people. */
public record Status(Cause cause, Advice reason) {

    public static Status of(Cause cause) {
        return new Status(cause, Advice.NONE);
    }

    public static Status of(Cause cause, String reason) {
        return new Status(cause, Advice.of(reason));
    }
}
