package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Follows rollouts. It only reads: ending a call does not affect the rollout. Thread-safe. */
@NullMarked
public interface RolloutsService {
    /** Waits until a rollout reaches the request's goal, or cannot. The wait outlasts an outage of the tracker. */
    WatchResult watch(WatchRequest request, WatchListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Hears the progress of a watch. Must not block. */
    interface WatchListener {
        void changed(RolloutSnapshot snapshot);

        /** The version is live wherever it has to be. A wait for copies may follow. */
        void live(RolloutSnapshot snapshot);

        /** How many other machines hold the version. */
        void copies(int count);

        /** The tag has no subscribers. The artifact's {@code otherTags} do. */
        void unsubscribed(RolloutSnapshot snapshot, List<Rollout> otherTags);

        void note(String text);

        void warning(String text);
    }
}
