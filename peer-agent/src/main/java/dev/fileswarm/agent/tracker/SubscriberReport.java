package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.PeerName;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's state in one rollout, as it is sent to the tracker.
 *
 * @param counter with {@code attempt}, that of the {@link Assignment} which the state refers to
 */
@NullMarked
public record SubscriberReport(
        PeerName owner,
        ArtifactName name,
        String tag,
        long counter,
        int attempt,
        String state,
        @Nullable Long liveVersion,
        long bytesDone,
        long bytesTotal,
        long bytesPerSecond,
        long bytesReceived,
        @Nullable String reason) {
    /** The tracker's limit, in characters. */
    public static final int MAX_REASON_LENGTH = 2_000;
}
