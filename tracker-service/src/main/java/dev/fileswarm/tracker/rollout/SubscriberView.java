package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One subscriber's part in a rollout. */
@Schema(name = "Subscriber")
@JsonInclude(JsonInclude.Include.NON_NULL)
record SubscriberView(
        @Schema(requiredMode = REQUIRED, example = "web-1") String peer,

        @Schema(
                requiredMode = REQUIRED,
                description = "An offline peer is `offline` unless it has reported `live` or `failed`.")
        SubscriberState state,

        @Schema(requiredMode = REQUIRED) boolean online,

        @Schema(requiredMode = REQUIRED, description = "Whether it was online when the rollout started.")
        boolean required,

        @Schema(requiredMode = REQUIRED) boolean canary,

        @Schema(
                requiredMode = REQUIRED,
                description = "Whether its turn has come, as a canary or in a batch, and it has no outcome yet.")
        boolean switching,

        @Schema(description = "The version that it runs, which may be an earlier one.") @Nullable
        Long liveVersion,

        @Nullable Long bytesDone,
        @Nullable Long bytesTotal,
        @Nullable Long bytesPerSecond,

        @Schema(description = "The bytes that came over the network.") @Nullable
        Long bytesReceived,

        @Schema(description = "Why it waits or has failed. Untrusted text, which may have line feeds.") @Nullable
        String reason,

        @Schema(description = "When its report last changed.") @Nullable
        Instant updatedAt,

        @Nullable String site,

        @Schema(description = "The bytes that came from other sites; absent if its agent does not count them.")
        @Nullable
        Long bytesImported,

        @Nullable Step step,
        @Nullable Attachments attachments) {
    /** Publishers before 0.4.0 show only this of {@code noEligibleCanary}. */
    private static final String NO_CANARY = "waits for a canary with a hook";

    static SubscriberView of(
            Subscriber subscriber,
            RolloutDocument rollout,
            boolean required,
            boolean canary,
            boolean admitted,
            boolean noEligibleCanary) {
        Report report = subscriber.reportIn(rollout);
        boolean online = subscriber.peer().online();
        ReportDocument stored = subscriber.stored();
        String obstacle = noEligibleCanary && report.state() == SubscriberState.STAGED
                ? NO_CANARY
                : rollout.state().obstacleOf(subscriber.key(), report.state());
        return new SubscriberView(
                subscriber.peer().name().text(),
                online || report.state().isOutcome() ? report.state() : SubscriberState.OFFLINE,
                online,
                required,
                canary,
                admitted && !report.state().isOutcome(),
                report.liveVersion(),
                report.bytesDone(),
                report.bytesTotal(),
                online ? report.bytesPerSecond() : null,
                report.bytesReceived(),
                online && report.reason() == null ? obstacle : report.reason(),
                stored == null ? null : stored.updatedAt(),
                subscriber.peer().site(),
                report.bytesImported(),
                online ? report.step() : null,
                subscriber.attachable() ? subscriber.attachments() : null);
    }

    /** The name in lower case, by which lists are sorted. */
    String key() {
        return peer.toLowerCase(Locale.ROOT);
    }
}
