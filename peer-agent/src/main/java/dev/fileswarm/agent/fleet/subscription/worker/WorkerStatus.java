package dev.fileswarm.agent.fleet.subscription.worker;

import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the user sees of a worker.
 *
 * @param wantedVersion null while the tag is unknown
 * @param progress null while the tracker has assigned nothing
 * @param readyVersion the earlier version with which the machine is ready until it has the wanted one
 */
public record WorkerStatus(
        @Nullable Long wantedVersion,
        @Nullable SubscriberProgress progress,
        @Nullable Long readyVersion,
        List<Attachment> attachments,
        SubscriptionStatus.@Nullable Serving serving) {

    public boolean hasFailed() {
        return progress != null && progress.state() == State.FAILED;
    }
}
