package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that starts a rollout: those of a rollback, and two that a rollback cannot have. */
public final class RolloutOptions {
    /** The names of the options, for the groups in a command's help. */
    public static final String STAGES = "--canary --batch --soak --pause --together";

    public static final String WAITING = "--wait --rollback-on-failure --timeout --require --wait-copies";

    @Mixin
    StrategyOptions steps = new StrategyOptions();

    @Option(
            names = "--soak",
            paramLabel = "DURATION",
            description = "Go on only after the canaries have been live and healthy for this long.")
    @Nullable
    String soak;

    @Mixin
    OutcomeOptions outcome = new OutcomeOptions();

    public Strategy strategy() {
        return steps.strategy(soakSeconds());
    }

    /** Validates the options. Call it before anything is changed. */
    public Goal goal() {
        return outcome.validated(outcome.waiting.goal());
    }

    /** Like {@link #goal}, for a push whose agent ends with it. */
    public Goal goalOfJob() {
        return outcome.validated(outcome.waiting.goalOfJob());
    }

    /**
     * Waits for the goal, and returns the fields that it adds to the JSON result.
     *
     * @param isRepeat whether the command was to move the tag, and found it at the version already
     */
    public Map<String, Object> await(Invocation invocation, RolloutId id, Goal goal, boolean isRepeat)
            throws IOException, AgentException, InterruptedException {
        // A wait for the subscribers warns by itself, once it knows the canaries.
        if (soak != null
                && !goal.live()
                && RolloutWatch.inThisProcess(invocation).isUnchecked(id.owner(), id.name(), id.tag()))
            invocation.output().warn(RolloutFailures.UNCHECKED_SOAK);
        return outcome.await(invocation, id, goal, isRepeat);
    }

    private long soakSeconds() {
        if (soak == null) return 0;
        Duration time = Times.parse("--soak", soak);
        if (time.toSeconds() < 1 || time.compareTo(MoveAttributes.MAX_SOAK) > 0)
            throw CommandFailure.usage("invalid duration \"" + soak + "\" for --soak", "use 1s to 30d, such as 10m");
        return Math.ceilDiv(time.toMillis(), 1_000);
    }
}
