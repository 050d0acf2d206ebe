package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * One subscriber's state in a rollout, as the subscriber reported it.
 *
 * @param required whether the subscriber was online when the rollout started
 * @param switching whether its turn has come, and it is neither live nor failed yet
 * @param liveVersion the version that the subscriber runs; null for none
 * @param bytesReceived the part of the version that came over the network
 * @param reason why the subscriber waits or has failed; untrusted text that may have several lines
 * @param bytesImported what came from other sites; null if the subscriber's agent has not said
 * @param step the local work that is under way; null for none
 * @param attachments null unless its subscription is attachable
 * @param health null without a check or a server; its reason is untrusted text
 */
@NullMarked
public record Subscriber(
        @JsonSerialize(using = ToStringSerializer.class) PeerName peer,
        State state,
        boolean online,
        boolean required,
        boolean canary,
        boolean switching,
        @Nullable Long liveVersion,
        @Nullable Long bytesDone,
        @Nullable Long bytesTotal,
        @Nullable Long bytesPerSecond,
        @Nullable Long bytesReceived,
        @Nullable String reason,
        @Nullable Instant updatedAt,
        @Nullable String site,
        @Nullable Long bytesImported,
        @Nullable StepProgress step,
        @Nullable Attachments attachments,
        @Nullable Health health) {
    public Subscriber {
        Required.field("peer", peer);
        Required.field("state", state);
        if (step != null) Required.field("name", step.name());
        if (attachments != null) {
            Required.field("items", attachments.items());
            attachments.items().forEach(item -> Required.field("name", item.name()));
        }
    }

    /** Why it waits, has failed or is unhealthy; null if it gives no reason. */
    public @Nullable String explanation() {
        if (health == null || health.is(Health.Status.HEALTHY)) return reason;
        if (health.is(Health.Status.STARTING))
            return Objects.requireNonNullElse(reason, "starting v" + health.version());
        if (state == State.FAILED && reason != null) return reason;
        String trouble = Objects.requireNonNullElse(health.reason(), "no reason given");
        if (online && state == State.LIVE && Objects.equals(liveVersion, health.version())) return trouble;
        return (reason == null ? "" : reason + "; ") + "unhealthy on v" + health.version() + ": " + trouble;
    }

    /** The local step, or else the download; empty if neither is under way. */
    public Optional<StepProgress> activity() {
        if (step != null || state != State.DOWNLOADING) return Optional.ofNullable(step);
        if (bytesDone == null || bytesTotal == null) return Optional.empty();
        return Optional.of(new StepProgress(
                state.toString(), bytesDone, bytesTotal, Objects.requireNonNullElse(bytesPerSecond, 0L)));
    }
}
