package dev.fileswarm.agent.service.rollout;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How the watch of a rollout ended. */
@NullMarked
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface WatchResult {
    record Reached() implements WatchResult {}

    /** The rollout has halted, or has failed on a subscriber. {@code rollbackTarget} is null if there is no way back. */
    record Failed(RolloutSnapshot snapshot, @Nullable Long rollbackTarget) implements WatchResult {}

    /** The subscribers cannot get the version. */
    record Stalled(RolloutSnapshot snapshot, SourceProblem problem) implements WatchResult {}

    /** The subscribers in {@code missing} are not live, though they have to be. */
    record TimedOut(RolloutSnapshot snapshot, List<Subscriber> missing) implements WatchResult {}

    /** The time ran out while the tracker could not tell the state. */
    record Unseen() implements WatchResult {}

    /** An archive has failed or gone offline, or has not finished in time. */
    record NotArchived(String why, boolean timedOut) implements WatchResult {}

    record TooFewCopies(int count) implements WatchResult {}

    record Superseded(Rollout newer) implements WatchResult {}

    record Removed() implements WatchResult {}
}
