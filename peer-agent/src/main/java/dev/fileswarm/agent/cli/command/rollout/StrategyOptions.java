package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.model.Strategy;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose a rollout's strategy. */
public final class StrategyOptions {
    @Option(
            names = "--canary",
            paramLabel = "N|P%",
            description = "Switch N subscribers, or P percent, first. A failure among them halts the rest.")
    @Nullable
    String canary;

    @Option(names = "--together", description = "Switch only when every online subscriber has the version.")
    boolean together;

    public Strategy strategy() {
        try {
            return new Strategy(canary, together);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()), "use --canary 2 or --canary 10%");
        }
    }
}
