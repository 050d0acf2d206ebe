package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.account.JoinThen;
import dev.fileswarm.agent.cli.command.agent.AgentCommand;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ParseResult;

/** Joins the tracker in {@code FILESWARM_JOIN_LINK} before a command runs, so that a container needs no setup step. */
@NullMarked
final class AutoJoin {
    private static final String VARIABLE = "FILESWARM_JOIN_LINK";

    /** These work without a name, and must not spend a use of the invitation. */
    private static final Set<String> EXEMPT = Set.of(
            "admin",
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
        String link = surroundings.environment().getOrDefault(VARIABLE, "").strip();
        ParseResult command = parsed.subcommand();
        if (link.isEmpty()
                || command == null
                || !(command.commandSpec().userObject() instanceof Command)
                || EXEMPT.contains(command.commandSpec().name())) return ExitStatus.OK.code();
        try (Invocation invocation = new Invocation(surroundings, options)) {
            // Provided settings may name a machine that has never joined.
            if (invocation.config().name().isPresent()
                    && Files.exists(invocation.home().clusterFile())
                    && !isForgotten(invocation)) return ExitStatus.OK.code();
            invocation.output().note("joining by the link in " + VARIABLE);
        } catch (CommandFailure | IOException e) {
            return ExitStatus.OK
                    .code(); // the command meets the same problem, and reports it or works without the tracker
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
                && command.commandSpec().userObject() instanceof AgentCommand
                && !command.isUsageHelpRequested()
                && !command.hasMatchedOption("--print-token");
    }

    /** Whether the tracker has dropped the home's name, as it does a day after an ephemeral member has stopped. */
    private static boolean isForgotten(Invocation invocation) throws IOException {
        if (BackgroundAgent.running(invocation.home()).isPresent()) return false;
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
