package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.model.Strategy;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerFeature;
import java.util.List;

/** Refuses a strategy that the cluster would ignore, or could not begin. Thread-safe. */
final class StrategyCheck {
    private final TrackerClient tracker;

    StrategyCheck(TrackerClient tracker) {
        this.tracker = tracker;
    }

    void require(Strategy strategy, WriteAccess artifact, Reference.Tag tag) throws AgentException, TrackerException {
        String group = strategy.canaryGroup().orElse(null);
        if (group == null && strategy.batch() == null && !strategy.pause()) return;
        List<String> outdated = tracker.trackersWithout(TrackerFeature.ROLLOUT_BATCHES);
        if (!outdated.isEmpty()) {
            throw new AgentException(
                    ErrorCode.ROLLOUTS_UNSUPPORTED,
                    "the tracker at " + outdated.getFirst()
                            + " is of an earlier release, which would ignore --batch, --pause and --canary @GROUP",
                    "ask its operator to upgrade every tracker of the cluster, or use --canary N");
        }
        if (group != null && !tracker.rollouts().hasSubscriberIn(group, artifact.owner(), artifact.name(), tag)) {
            throw new AgentException(
                    AgentException.Kind.NOT_FOUND,
                    "no-canaries",
                    "no machine in @" + group + " subscribes to " + artifact.reference(tag),
                    "check the group's name and, for a private artifact, its readers; or have the operator add a subscriber: fileswarm admin group add "
                            + group + " NAME");
        }
    }
}
