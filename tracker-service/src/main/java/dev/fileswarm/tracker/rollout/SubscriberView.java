package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One subscriber's part in a rollout. */
@Schema(name = "Subscriber")
@JsonInclude(JsonInclude.Include.NON_NULL)
record SubscriberView(
        @Schema(requiredMode = REQUIRED, example = "web-1") String peer,

        @Schema(
                requiredMode = REQUIRED,
                description = "An offline peer is `offline` unless it has failed, or is live and reports no `health`."
                        + " A `live` peer counts as live only if its `health` is absent or `healthy`.")
        State state,

        @Schema(requiredMode = REQUIRED) boolean online,

        @Schema(
                requiredMode = REQUIRED,
                description = "Whether it was online or reconnecting when the rollout started.")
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

        @Schema(
                description =
                        "Why it waits or has failed. Untrusted text, which may have line feeds. Only the owner, writers,"
                                + " operators and the peer itself get what the peer has reported, here and in `health`.")
        @Nullable
        String reason,

        @Schema(description = "When its report last changed.") @Nullable
        Instant updatedAt,

        @Nullable String site,

        @Schema(description = "The bytes that came from other sites; absent if its agent does not count them.")
        @Nullable
        Long bytesImported,

        @Nullable StepProgress step,
        @Nullable Attachments attachments,
        @Nullable Health health) {
    private static final String NO_CANARY = "waits for a canary with a hook";
    static final String WITHHELD = "only the owner, the writers and the operator can see the reason";

    static SubscriberView of(
            Subscriber subscriber,
            Participant participant,
            RolloutDocument rollout,
            boolean required,
            boolean canary,
            boolean admitted,
            boolean noEligibleCanary,
            boolean showsReasons) {
        Report report = subscriber.reportIn(rollout);
        boolean online = subscriber.peer().online();
        ReportDocument stored = subscriber.stored();
        String obstacle =
                noEligibleCanary && report.state() == State.STAGED ? NO_CANARY : remarkOn(participant, rollout, canary);
        // Only its agent can tell whether a server still answers.
        boolean staysLive = participant.isLive() && subscriber.health() == null;
        // A reason in any state can quote a hook, a check or a server, and with them a password.
        String reason = showsReasons || report.reason() == null ? report.reason() : WITHHELD;
        Health health = subscriber.health();
        if (!showsReasons && health != null && health.reason() != null)
            health = new Health(health.status(), health.version(), WITHHELD);
        return new SubscriberView(
                subscriber.peer().name().value(),
                online || staysLive || participant.is(State.FAILED) ? report.state() : State.OFFLINE,
                online,
                required,
                canary,
                admitted && !participant.hasOutcome(),
                report.liveVersion(),
                report.bytesDone(),
                report.bytesTotal(),
                online ? report.bytesPerSecond() : null,
                report.bytesReceived(),
                online && reason == null ? obstacle : reason,
                stored == null ? null : stored.updatedAt(),
                subscriber.peer().site(),
                report.bytesImported(),
                online ? report.step() : null,
                subscriber.attachable() ? subscriber.attachments() : null,
                health);
    }

    private static @Nullable String remarkOn(Participant one, RolloutDocument rollout, boolean canary) {
        if (!one.is(State.LIVE)) return rollout.state().obstacleOf(one.name(), one.state());
        if (!one.isLive()) return null; // its health says why
        if (rollout.haltedBy().contains(one.name())) return "was unhealthy, which halted the rollout";
        return canary && one.lacksConsumer() && rollout.soak() != null
                ? "the soak waits for a program to attach"
                : null;
    }

    boolean countsAsLive() {
        return state == State.LIVE && (health == null || health.is(Health.Status.HEALTHY));
    }

    /** Whether the rollout of a version still waits for it. One that was healthy on the version when it went offline has done its part. */
    boolean isPendingFor(long version) {
        boolean leftHealthy = state == State.OFFLINE
                && health != null
                && health.is(Health.Status.HEALTHY)
                && health.version() == version
                && Objects.equals(liveVersion, version);
        return required && !countsAsLive() && !leftHealthy;
    }

    boolean hasSwitchedAndIs(Health.Status status) {
        return state == State.LIVE && health != null && health.is(status);
    }

    /** The name in lower case, by which lists are sorted. */
    String key() {
        return peer.toLowerCase(Locale.ROOT);
    }
}
