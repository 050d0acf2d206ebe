package dev.fileswarm.agent.fleet.attach.state;

import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that a consumer knows. Only the {@link ConsumerMachine} derives one state from another.
 *
 * @param linked the version that the workload was last given
 * @param settled the version that a failed switch goes back to
 * @param problem why the switch to the linked version has failed; null if it has not
 */
public record ConsumerState(
        WorkloadOptions options,
        Step step,
        long linked,
        long settled,
        @Nullable String problem) {
    /** The version whose files the step works on. Without one, a consumer cannot go on after an error. */
    public Optional<Long> target() {
        return switch (step) {
            case Step.Linking(Move move) -> Optional.of(move.to());
            case Step.Settling(Move move) -> Optional.of(move.to());
            case Step.Parking(long version) -> Optional.of(version);
            default -> Optional.empty();
        };
    }

    /** What a consumer is doing. {@link ConsumerMachine} describes the steps and their order. */
    public sealed interface Step {
        /** The move is null unless a hook is due. */
        record Starting(@Nullable Move move) implements Step {}

        record Idle() implements Step {}

        record Linking(Move move) implements Step {}

        record Entering(Move move) implements Step {}

        record Settling(Move move) implements Step {}

        record Answering() implements Step {}

        record Parking(long version) implements Step {}
    }

    /** A change of the link. */
    record Move(long from, long to, Cause cause) {
        boolean isRevert() {
            return cause != Cause.SWITCH_REQUEST;
        }
    }

    enum Cause {
        SWITCH_REQUEST,
        REVERT_REQUEST,
        /** A switch has failed or was interrupted. */
        FAILURE,
        /** The version of an earlier run has been deleted. */
        DELETION
    }
}
