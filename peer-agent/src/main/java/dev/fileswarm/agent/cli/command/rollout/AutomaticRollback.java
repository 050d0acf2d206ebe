package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes a failed rollout back, for {@code --rollback-on-failure}. However that ends, the command fails with the rollout's code. */
final class AutomaticRollback implements RolloutWatch.FailureHandler {
    private final Invocation invocation;
    private final RolloutId id;
    private final Goal goal;
    private final boolean isRepeat;

    /** With {@code isRepeat}, the command was to move the tag, and found it at the version already. */
    AutomaticRollback(Invocation invocation, RolloutId id, Goal goal, boolean isRepeat) {
        this.invocation = invocation;
        this.id = id;
        this.goal = goal;
        this.isRepeat = isRepeat;
    }

    @Override
    public CommandFailure handle(RolloutSnapshot snapshot, @Nullable Long rollbackTarget) throws InterruptedException {
        CommandFailure failure = new RolloutFailures(invocation).failed(snapshot, rollbackTarget);
        // A nightly push of unchanged files must not take back a version that has served for weeks.
        if (isRepeat && snapshot.rollout().released())
            return skipped(
                    failure, "the version is released, and this command did not move the tag", failure.whatToTry());
        TagChange change;
        try {
            if (rollbackTarget == null && RolloutWatch.inThisProcess(invocation).isBehindItsSubscribers(snapshot))
                return skipped(failure, "subscribers run a version that the tracker has lost", failure.whatToTry());
            change = invocation.agent().start().trees().undoMove(id.reference(), id.tag(), id.counter());
        } catch (AgentException e) {
            return skipped(
                    failure, e.getMessage(), e.is(ErrorCode.ROLLOUT_SUPERSEDED) ? e.advice() : failure.whatToTry());
        } catch (IOException | CommandFailure e) {
            return skipped(failure, e.getMessage(), failure.whatToTry());
        }
        return follow(failure, RolloutId.of(change.version(), id.tag(), change.counter()));
    }

    private CommandFailure follow(CommandFailure failure, RolloutId back) throws InterruptedException {
        Output output = invocation.output();
        if (output.isJson()) output.warn(String.valueOf(failure.getMessage()));
        output.line("rolling back to " + back.text() + ", because v" + id.version() + " has failed");
        printEvent("started", back.version());
        try {
            RolloutWatch.await(invocation, back, goal.ofRollback());
        } catch (CommandFailure e) {
            return unfinished(failure, back, lines(e.getMessage(), e.why()), e.whatToTry());
        } catch (IOException | AgentException e) {
            return unfinished(
                    failure, back, e.getMessage(), Advice.of("follow it: ").and(back.watchCommand()));
        }
        printEvent("complete", back.version());
        return amended(
                failure, "rolled back to v" + back.version(), null, Advice.of("fix the cause, then publish again"));
    }

    private CommandFailure skipped(CommandFailure failure, @Nullable String why, Advice next) {
        printEvent("skipped", null);
        return amended(failure, "not rolled back" + (why == null ? "" : ": " + why), null, next);
    }

    private CommandFailure unfinished(CommandFailure failure, RolloutId back, @Nullable String why, Advice next) {
        printEvent("unfinished", back.version());
        return amended(failure, "the rollback to v" + back.version() + " has not finished", why, next);
    }

    private void printEvent(String status, @Nullable Long version) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("status", status);
        fields.put("tag", id.tag().name());
        fields.put("version", version);
        fields.put("previous", id.version());
        invocation.output().event("rollback", fields);
    }

    private static CommandFailure amended(CommandFailure failure, String outcome, @Nullable String why, Advice next) {
        return failure.reworded(failure.getMessage() + "; " + outcome, lines(failure.why(), why), next);
    }

    private static @Nullable String lines(@Nullable String first, @Nullable String second) {
        if (first == null) return second;
        return second == null ? first : first + "\n    " + second;
    }
}
