package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.rollout.Requirement;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make a command wait for a rollout. */
final class WaitOptions {

    static final class Candidates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("online", "all", "canaries").iterator();
        }
    }

    @Option(names = "--wait", description = "Show the subscribers' progress until the version is live on them.")
    boolean live;

    @Option(
            names = "--require",
            paramLabel = "online|all|canaries|PERCENT",
            completionCandidates = Candidates.class,
            description =
                    "The subscribers to wait for: online (at the start; the default), a share of those such as 90%%, all, or canaries.")
    @Nullable
    String requirement;

    @Option(names = "--wait-copies", paramLabel = "N", description = "Wait until N other machines hold the version.")
    @Nullable
    Integer copies;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Stop waiting after this time (default: 30m without progress).")
    @Nullable
    String timeout;

    /** Validates the options. Call it before anything is changed. */
    Goal goal() {
        if (copies != null && copies < 1)
            throw CommandFailure.usage("invalid value " + copies + " for --wait-copies", "use 1 or more");
        if (requirement != null && !live) throw CommandFailure.usage("--require needs --wait", "add --wait");
        if (timeout != null && !live && copies == null)
            throw CommandFailure.usage("--timeout needs --wait or --wait-copies", "add --wait");
        return new Goal(
                live,
                parse(Objects.requireNonNullElse(requirement, "online")),
                copies == null ? 0 : copies,
                /* endsIfSuperseded= */ false,
                /* needsSource= */ false,
                timeout(),
                OptionalLong.empty());
    }

    /** The goal of a push whose agent ends with it: by default, that one other machine has the version. */
    Goal goalOfJob() {
        if (live || copies != null || requirement != null) return goal();
        return new Goal(
                /* live= */ false,
                new Requirement.Online(),
                1,
                /* endsIfSuperseded= */ true,
                /* needsSource= */ false,
                timeout(),
                OptionalLong.empty());
    }

    private WaitLimit timeout() {
        return timeout == null ? WaitLimit.DEFAULT : WaitLimit.total(Times.parse("--timeout", timeout));
    }

    private static Requirement parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "online" -> new Requirement.Online();
            case "all" -> new Requirement.All();
            case "canaries" -> new Requirement.Canaries();
            case String share
            when share.matches("([1-9][0-9]?|100)%") -> new Requirement.Share(Integer.parseInt(share.replace("%", "")));
            default ->
                throw CommandFailure.usage(
                        "invalid value \"" + text + "\" for --require",
                        "use online, all, canaries, or a share from 1% to 100%");
        };
    }
}
