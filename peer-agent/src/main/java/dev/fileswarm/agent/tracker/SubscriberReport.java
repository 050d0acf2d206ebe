package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.model.Health;
import dev.fileswarm.agent.base.model.StepProgress;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's state in one rollout, as it is sent to the tracker.
 *
 * @param counter with {@code attempt}, that of the {@link Assignment} which the state refers to
 * @param highestVersion the highest version number that the subscriber has verified; only for a move that it refuses
 * @param highestCounter the counter of the tag's last move that it has verified; likewise
 * @param bytesImported what came from other sites
 * @param step the local work that is under way
 * @param attachments null unless the subscription is attachable
 * @param blocked whether a waiting subscriber waits for something outside the rollout, such as a source or its disk. A tracker that
 *     is not told takes any {@code reason} to mean that
 * @param confirmed false if the subscriber's hook has not succeeded for {@code liveVersion}, or has failed since
 * @param health null while there is no check or server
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
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long highestCounter,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long bytesImported,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StepProgress step,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Attachments attachments,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean blocked,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean confirmed,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Health health) {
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
                null,
                null,
                null);
    }

    /** Sets the fields that only some trackers take. */
    public SubscriberReport withOptional(
            @Nullable Long highestVersion,
            @Nullable Long highestCounter,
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
                highestCounter,
                bytesImported,
                step,
                attachments,
                blocked,
                confirmed,
                health);
    }

    /** Sets the fields of {@link TrackerFeature#REPORT_FLAGS}. */
    public SubscriberReport withFlags(@Nullable Boolean blocked, @Nullable Boolean confirmed) {
        return with(state, reason, blocked, confirmed, health);
    }

    public SubscriberReport withHealth(@Nullable Health next) {
        return with(state, reason, blocked, confirmed, next);
    }

    /** For a tracker without {@link TrackerFeature#HEALTH}, which must not count the machine as live unless its server answers. */
    SubscriberReport withHealthAsState() {
        if (health == null || health.is(Health.Status.HEALTHY) || !state.equals("live")) return withHealth(null);
        boolean hasFailed = health.is(Health.Status.UNHEALTHY) && Objects.equals(liveVersion, health.version());
        return with(hasFailed ? "failed" : "staged", health.reason(), blocked, confirmed, null);
    }

    private SubscriberReport with(
            String state,
            @Nullable String reason,
            @Nullable Boolean blocked,
            @Nullable Boolean confirmed,
            @Nullable Health health) {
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
                highestCounter,
                bytesImported,
                step,
                attachments,
                blocked,
                confirmed,
                health);
    }
}
