package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.event.FeedEvent;

/** Gives watches the events that the tracker's stream would. */
public final class TestRolloutEvents {
    private TestRolloutEvents() {}

    public static void deliver(RolloutWatches watches, Rollout rollout) {
        watches.changed(new FeedEvent.RolloutChanged(
                rollout.reference().owner(), rollout.reference().name(), rollout));
    }
}
