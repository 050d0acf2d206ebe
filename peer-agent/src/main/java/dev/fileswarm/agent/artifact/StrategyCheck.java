package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.Reference;

/** Refuses a strategy that could not begin. Thread-safe. */
final class StrategyCheck {
    private final TrackerClient tracker;

    StrategyCheck(TrackerClient tracker) {
        this.tracker = tracker;
    }

    void require(Strategy strategy, WriteAccess artifact, Reference.Tag tag) throws AgentException, TrackerException {
        String group = strategy.canaryGroup().orElse(null);
        if (group != null && !tracker.rollouts().hasSubscriberIn(group, artifact.owner(), artifact.name(), tag)) {
            throw ErrorCode.NO_CANARIES.exception(
                    "no machine in @" + group + " subscribes to " + artifact.reference(tag),
                    Advice.of(
                                    "check the group's name and, for a private artifact, its readers; or have the operator add a subscriber: ")
                            .command("admin group add " + group + " NAME"));
        }
    }
}
