package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Times;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make a command wait for a rollout. */
public final class WaitOptions {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

    enum Requirement {
        ONLINE,
        ALL;

        /** The spelling in help, completion and errors. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--wait", description = "Show the subscribers' progress until the version is live on them.")
    boolean live;

    @Option(
            names = "--require",
            paramLabel = "online|all",
            description = "Wait for the subscribers that are online at the start (the default), or for all.")
    @Nullable
    Requirement requirement;

    @Option(names = "--wait-copies", paramLabel = "N", description = "Wait until N other peers hold the version.")
    @Nullable
    Integer copies;

    @Option(names = "--timeout", paramLabel = "DURATION", description = "Stop waiting after this time (default: 30m).")
    @Nullable
    String timeout;

    /** Validates the options. Call it before anything is changed. */
    public Goal goal() {
        if (copies != null && copies < 1)
            throw CommandFailure.usage("invalid value " + copies + " for --wait-copies", "use 1 or more");
        if (requirement != null && !live) throw CommandFailure.usage("--require needs --wait", "add --wait");
        if (timeout != null && !live && copies == null)
            throw CommandFailure.usage("--timeout needs --wait or --wait-copies", "add --wait");
        return new Goal(
                live,
                requirement == Requirement.ALL,
                copies == null ? 0 : copies,
                /* needsSource= */ false,
                timeout == null ? DEFAULT_TIMEOUT : Times.parse("--timeout", timeout));
    }
}
