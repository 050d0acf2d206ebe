package dev.fileswarm.agent.service.subscription;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far a subscriber is with the version that a tag points to.
 *
 * @param bytesReceived the part of the version that came over the network
 * @param reason why the subscriber waits or has failed; may have several lines
 * @param commands those that the reason names
 * @param step the local work that is under way; null for none
 */
@NullMarked
public record SubscriberProgress(
        State state,
        long bytesDone,
        long bytesTotal,
        long bytesPerSecond,
        long bytesReceived,
        @Nullable String reason,
        List<Advice.Command> commands,
        @Nullable StepProgress step) {
    /** Waits for one of the agent's download slots. */
    public static final SubscriberProgress QUEUED = waiting("other subscriptions are downloading");

    public SubscriberProgress(
            State state,
            long bytesDone,
            long bytesTotal,
            long bytesPerSecond,
            long bytesReceived,
            @Nullable String reason) {
        this(state, bytesDone, bytesTotal, bytesPerSecond, bytesReceived, reason, List.of(), null);
    }

    public static SubscriberProgress waiting(@Nullable String reason) {
        return new SubscriberProgress(State.WAITING, 0, 0, 0, 0, reason);
    }

    public static SubscriberProgress waitingBecause(Advice reason) {
        return new SubscriberProgress(State.WAITING, 0, 0, 0, 0, reason.text(), reason.commands(), null);
    }

    public static SubscriberProgress failed(Advice reason) {
        return new SubscriberProgress(State.FAILED, 0, 0, 0, 0, reason.text(), reason.commands(), null);
    }

    /** The same figures with another state and reason. */
    public SubscriberProgress in(State next, Advice why) {
        return new SubscriberProgress(
                next,
                bytesDone,
                bytesTotal,
                bytesPerSecond,
                bytesReceived,
                why.isEmpty() ? null : why.text(),
                why.commands(),
                step);
    }

    public SubscriberProgress withStep(@Nullable StepProgress next) {
        return new SubscriberProgress(
                state, bytesDone, bytesTotal, bytesPerSecond, bytesReceived, reason, commands, next);
    }

    /** The local step, or else the download; empty if neither is under way. */
    public Optional<StepProgress> activity() {
        if (step != null || state != State.DOWNLOADING) return Optional.ofNullable(step);
        return Optional.of(new StepProgress(state.toString(), bytesDone, bytesTotal, bytesPerSecond));
    }

    /** The reason with its commands; empty if there is none. */
    public Advice explanation() {
        return reason == null ? Advice.NONE : new Advice(Advice.Kind.GENERAL, reason, commands);
    }
}
