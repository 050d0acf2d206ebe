package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code subscribe} and {@code attach} for a server and its check. */
final class ServingOptions {
    private static final Duration DEFAULT_DRAIN = Duration.ofSeconds(5);

    /** Kubernetes kills a container 30 s after its SIGTERM. */
    private static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(20);

    @Option(
            names = "--run",
            paramLabel = "COMMAND",
            description = "Keep this server running, and restart it for each version.")
    @Nullable
    String run;

    @Option(
            names = "--check",
            paramLabel = "CHECK",
            description =
                    "A URL that must answer 2xx, or a shell command that must succeed: after each switch, and then every 3 s.")
    @Nullable
    String check;

    @Option(
            names = "--startup-check",
            paramLabel = "CHECK",
            description =
                    "A URL or command that passes once the server has loaded. Three failures of --check then reject the version.")
    @Nullable
    String startupCheck;

    @Option(names = "--check-timeout", paramLabel = "D", description = "Limit one try of a check (default: 8s).")
    @Nullable
    String checkTimeout;

    @Option(
            names = "--drain",
            paramLabel = "D",
            description = "Fail /ready for this long before a restart (default: 5s with --ready-port).")
    @Nullable
    String drain;

    @Option(
            names = "--stop-timeout",
            paramLabel = "D",
            description = "Kill the server this long after SIGTERM (default: 20s).")
    @Nullable
    String stopTimeout;

    @Nullable
    HealthCheck check() {
        Duration timeout =
                duration("--check-timeout", checkTimeout, "--check", check).orElse(HealthCheck.DEFAULT_TIMEOUT);
        if (check == null) {
            if (startupCheck == null) return null;
            throw CommandFailure.usage("--startup-check needs --check", "add that, or use --check instead");
        }
        HealthCheck plain = parse("--check", check, timeout, null);
        return startupCheck == null ? plain : parse("--startup-check", check, timeout, startupCheck);
    }

    private static HealthCheck parse(String option, String target, Duration timeout, @Nullable String startup) {
        try {
            return new HealthCheck(target, timeout.toSeconds(), startup);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    String.valueOf(e.getMessage()), "for example: " + option + " http://localhost:8080/health");
        }
    }

    @Nullable
    ServerCommand server(boolean hasReadyPort, boolean printsJson) {
        Duration drainTime =
                duration("--drain", drain, "--run", run).orElse(hasReadyPort ? DEFAULT_DRAIN : Duration.ZERO);
        Duration stopTime =
                duration("--stop-timeout", stopTimeout, "--run", run).orElse(DEFAULT_STOP_TIMEOUT);
        try {
            return run == null ? null : new ServerCommand(run, drainTime.toMillis(), stopTime.toMillis(), printsJson);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()), "give a command, or omit --run");
        }
    }

    private static Optional<Duration> duration(
            String option, @Nullable String text, String neededOption, @Nullable String neededValue) {
        if (text == null) return Optional.empty();
        if (neededValue == null)
            throw CommandFailure.usage(option + " needs " + neededOption, "add that, or leave it out");
        return Optional.of(Times.parse(option, text));
    }

    /** Fails for a mistyped command now, since the first version may be hours away. */
    void requireRunnable(Path link, Surroundings surroundings) throws IOException, InterruptedException {
        HealthCheck parsed = check();
        if (run != null) new CommandCheck("--run", run).requireRunnable(link, surroundings);
        if (parsed != null && parsed.url().isEmpty())
            new CommandCheck("--check", parsed.target()).requireRunnable(link, surroundings);
        HealthCheck startup = parsed == null ? null : parsed.startupCheck().orElse(null);
        if (startup != null && startup.url().isEmpty())
            new CommandCheck("--startup-check", startup.target()).requireRunnable(link, surroundings);
    }
}
