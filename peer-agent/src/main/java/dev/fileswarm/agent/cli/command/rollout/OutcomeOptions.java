package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that wait for a rollout, and roll it back if it fails. */
final class OutcomeOptions {
    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Option(
            names = "--rollback-on-failure",
            description = "With --wait: after a halt or failure, roll back and wait for that. The status is still 1.")
    boolean rollbackOnFailure;

    Goal validated(Goal goal) {
        if (rollbackOnFailure && !goal.live())
            throw CommandFailure.usage(
                    "--rollback-on-failure needs --wait, because the waiting command rolls back", "add --wait");
        return goal;
    }

    Map<String, Object> await(Invocation invocation, RolloutId id, Goal goal, boolean isRepeat)
            throws IOException, AgentException, InterruptedException {
        if (!rollbackOnFailure) return RolloutWatch.await(invocation, id, goal);
        return RolloutWatch.await(invocation, id, goal, new AutomaticRollback(invocation, id, goal, isRepeat));
    }
}
