package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.StepProgress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's state in one rollout, as it is sent to the tracker.
 *
 * @param counter with {@code attempt}, that of the {@link Assignment} which the state refers to
 * @param highestVersion the highest version number that the subscriber has verified; only for a move that it refuses
 * @param bytesImported what came from other sites
 * @param step the local work that is under way
 * @param attachments null unless the subscription is attachable
 * @param blocked whether a waiting subscriber waits for something outside the rollout, such as a source or its disk. A tracker that
 *     is not told takes any {@code reason} to mean that
 * @param confirmed false if the subscriber's hook has not succeeded for {@code liveVersion}, or has failed since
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
        @Nullable String reason,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long highestVersion,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long bytesImported,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StepProgress step,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Attachments attachments,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean blocked,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean confirmed) {
    /** The tracker's limit, in characters. */
    public static final int MAX_REASON_LENGTH = 2_000;

    /** Starts the line of a reason at which the hook's run for the former version begins. Part of the format: every release reads it. */
    public static final String REVERT_MARKER = "after switching back";

    public SubscriberReport(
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
        this(
                owner,
                name,
                tag,
                counter,
                attempt,
                state,
                liveVersion,
                bytesDone,
                bytesTotal,
                bytesPerSecond,
                bytesReceived,
                reason,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** Sets the fields that only some trackers take. */
    public SubscriberReport withOptional(
            @Nullable Long highestVersion,
            @Nullable Long bytesImported,
            @Nullable StepProgress step,
            @Nullable Attachments attachments) {
        return new SubscriberReport(
                owner,
                name,
                tag,
                counter,
                attempt,
                state,
                liveVersion,
                bytesDone,
                bytesTotal,
                bytesPerSecond,
                bytesReceived,
                reason,
                highestVersion,
                bytesImported,
                step,
                attachments,
                blocked,
                confirmed);
    }

    /** Sets the fields of {@link TrackerFeature#REPORT_FLAGS}. */
    public SubscriberReport withFlags(@Nullable Boolean blocked, @Nullable Boolean confirmed) {
        return new SubscriberReport(
                owner,
                name,
                tag,
                counter,
                attempt,
                state,
                liveVersion,
                bytesDone,
                bytesTotal,
                bytesPerSecond,
                bytesReceived,
                reason,
                highestVersion,
                bytesImported,
                step,
                attachments,
                blocked,
                confirmed);
    }
}
