package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.account.JoinThen;
import dev.fileswarm.agent.cli.command.agent.AgentCommand;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Joins the tracker in {@code FILESWARM_JOIN_LINK} before a command runs, so that a container needs no setup step. */
@NullMarked
final class AutoJoin {

    /** These work without a name, and must not spend a use of the invitation. */
    private static final Set<String> EXEMPT = Set.of(
            "admin",
            "attach",
            "completion",
            "demo",
            "deregister",
            "doctor",
            "help",
            "id",
            "join",
            "logout",
            "paths",
            "status",
            "stop",
            "version");

    private AutoJoin() {}

    /** Returns the exit status of {@code join}, or 0 if there is no need to join. */
    static int before(ParseResult parsed, GlobalOptions options, Surroundings surroundings) {
        JoinEnvironment environment = new JoinEnvironment(surroundings);
        ParseResult command = parsed.subcommand();
        if (!environment.hasLink()
                || command == null
                || !(command.commandSpec().userObject() instanceof Command)
                || EXEMPT.contains(command.commandSpec().name())) return ExitStatus.OK.code();
        String link;
        try (Invocation invocation = new Invocation(surroundings, options)) {
            if (environment.derivesKey()) environment.provideKey(invocation.home());
            if (!mustJoin(invocation, environment.pinnedAddress())) return ExitStatus.OK.code();
            link = environment.link();
            invocation.output().note("joining by the link in " + JoinEnvironment.LINK);
        } catch (CommandFailure | IOException e) {
            throw new CommandLine.ExecutionException(command.commandSpec().commandLine(), "cannot join", e);
        }
        List<String> join = options.asArgumentsWithoutTracker();
        join.addAll(
                List.of("join", JoinThen.DEFAULT_NAME_OPTION + "=" + OwnName.suggested(surroundings.environment())));
        String name = requestedName(command);
        if (!name.isEmpty()) join.add("--name=" + name);
        if (runsAgent(parsed)) join.add(JoinThen.WAIT_OPTION);
        join.addAll(List.of("--", link));
        // Standard output belongs to the command.
        return Main.run(
                surroundings.with(surroundings.unseen().out(), surroundings.err(), surroundings.answers()), join);
    }

    /** Whether the command runs an agent until it is stopped. */
    static boolean runsAgent(ParseResult parsed) {
        ParseResult command = parsed.subcommand();
        return command != null
                && command.commandSpec().userObject() instanceof AgentCommand agent
                && agent.runsAgent()
                && !command.isUsageHelpRequested()
                && !command.hasMatchedOption("--print-token");
    }

    private static boolean mustJoin(Invocation invocation, Optional<TrackerAddress> pinned) {
        try {
            // Provided settings may name a machine that has never joined.
            return invocation.config().name().isEmpty()
                    || !Files.exists(invocation.home().file(HomeFile.CLUSTER))
                    || (pinned.isPresent()
                            && !invocation
                                    .config()
                                    .texts("trackers")
                                    .contains(pinned.get().toString()))
                    || isForgotten(invocation);
        } catch (CommandFailure | IOException e) {
            return false; // the command meets the same problem, and reports it or works without the tracker
        }
    }

    /** Whether the tracker has dropped the home's name, as it does a day after an ephemeral member has stopped. */
    private static boolean isForgotten(Invocation invocation) throws IOException {
        if (invocation.agent().isRunning()) return false;
        try {
            invocation.member().read(tracker -> tracker.peer(invocation.member().requireName()));
            return false;
        } catch (TrackerProblemException e) {
            return e.is(ProblemCode.UNKNOWN_PEER);
        }
    }

    private static String requestedName(ParseResult command) {
        return switch (command.commandSpec().name()) {
            case "peer", "register" -> command.matchedPositionalValue(0, "");
            case "seed" -> command.matchedOptionValue("--name", "");
            default -> "";
        };
    }
}
