package dev.fileswarm.agent.cli.failure;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.FirstSteps;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.QuotaAdvice;
import dev.fileswarm.agent.service.error.TrackerCaller;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.http.TrackerUntrustedException;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a failed call to the tracker means for a person, and what to try. */
final class TrackerFailures {
    private static final Advice JOIN = Advice.of("get the join link from the tracker's operator, then run: ")
            .command("join 'LINK'");

    private TrackerFailures() {}

    static CommandFailure of(TrackerException failure, Surroundings surroundings, GlobalOptions options) {
        CommandFailure error = ofCause(failure, surroundings, options);
        return failure.unknownEffect().map(error::leavingUnknown).orElse(error);
    }

    private static CommandFailure ofCause(TrackerException failure, Surroundings surroundings, GlobalOptions options) {
        return switch (failure) {
            case TrackerProblemException problem -> ofProblem(problem, new Invocation(surroundings, options));
            case TrackerUnreachableException gone -> ofUnreachable(gone, new Invocation(surroundings, options));
            case TrackerUntrustedException untrusted ->
                new CommandFailure(ErrorCode.TRACKER_UNTRUSTED, untrusted.getMessage(), JOIN);
            case UnreadableAnswerException odd
            when odd.advice().isPresent() ->
                new CommandFailure(
                        ErrorCode.NOT_A_TRACKER,
                        odd.getMessage(),
                        Advice.of(odd.advice().orElseThrow()));
            case UnreadableAnswerException odd ->
                new CommandFailure(
                        ErrorCode.NOT_A_TRACKER,
                        odd.getMessage(),
                        odd.isPassing()
                                ? "the tracker is down, or that server does not forward /api/v1/ to it"
                                : "another service may use that address, or the tracker's version is incompatible",
                        Advice.of("use the address that the tracker printed; see the current one: ")
                                .command("paths"));
        };
    }

    private static CommandFailure ofUnreachable(TrackerUnreachableException gone, Invocation invocation) {
        String why = gone.attempts().stream()
                .map(attempt -> attempt.address().url() + ": " + attempt.why())
                .collect(Collectors.joining("; "));
        return new CommandFailure(
                ErrorCode.TRACKER_UNREACHABLE, "the tracker cannot be reached", why, advice(gone, invocation));
    }

    private static Advice advice(TrackerUnreachableException gone, Invocation invocation) {
        Advice cached = Files.exists(invocation.home().file(HomeFile.TABLE))
                ? Advice.of("; see the last known files: ").command("list --cached")
                : Advice.NONE;
        if (!invocation.trackers().isNamed()) return FirstSteps.JOIN_OR_START.and(cached);
        return Advice.of(gone.whatToCheck()).and(cached);
    }

    private static CommandFailure ofProblem(TrackerProblemException problem, Invocation invocation) {
        if (problem.is(ProblemCode.UNKNOWN_PEER)) {
            Optional<String> self = invocation.config().name().filter(problem::isUnknownPeer);
            if (self.isPresent()) return ofRemoved(self.get());
        }
        if (problem.code().equals(ProblemCode.NOT_FOUND)) return ofNoInterface();
        if (problem.code().equals(ProblemCode.JOIN_SECRET_WRONG)) return ofWrongSecret();
        if (problem.isHttpsRequired()) return ofHttpsRequired(problem, invocation);
        boolean isSaid = problem.errors().size() <= 1; // the detail says it
        String values = isSaid
                ? null
                : problem.errors().stream()
                        .map(error -> error.field() + " " + error.message())
                        .collect(Collectors.joining("; "));
        return CommandFailure.relayed(
                TrackerCaller.COMMAND.kindOf(problem), problem.code(), problem.detail(), values, advice(problem));
    }

    private static CommandFailure ofRemoved(String self) {
        return new CommandFailure(
                ErrorCode.UNKNOWN_PEER,
                "the tracker no longer knows your name, " + self,
                "its operator has removed it, or its data was reset",
                Advice.ofCommand("register " + self));
    }

    /** No call is for a path that a tracker does not have. */
    private static CommandFailure ofNoInterface() {
        return new CommandFailure(
                ErrorCode.NOT_A_TRACKER,
                "the server at that address is not a tracker",
                "it may be a tracker's management port, or an incompatible version",
                "use the address that the tracker printed after \"listening on\"");
    }

    /** Without a named tracker, a command tries plain HTTP on this machine. Only the join link has the certificate's fingerprint. */
    private static CommandFailure ofHttpsRequired(TrackerProblemException problem, Invocation invocation) {
        if (invocation.trackers().isNamed())
            return new CommandFailure(ErrorCode.MALFORMED_REQUEST, problem.detail(), JOIN);
        return new CommandFailure(
                ErrorCode.MALFORMED_REQUEST,
                "you have not joined this tracker yet",
                "it uses HTTPS, so every machine must join it, including its own",
                Advice.of("join with the link that it printed: ").command("join 'LINK'"));
    }

    private static CommandFailure ofWrongSecret() {
        return new CommandFailure(
                ErrorCode.JOIN_SECRET_WRONG,
                "the tracker rejected the secret in the join link",
                "the link is for another tracker, or this tracker's data was reset",
                JOIN);
    }

    private static Advice advice(TrackerProblemException problem) {
        return switch (problem.code()) {
            case ProblemCode.NOT_SIGNED_IN, ProblemCode.TOKEN_EXPIRED -> Advice.ofCommand("register NAME");
            case ProblemCode.NAME_TAKEN -> Advice.of("choose another name: ").command("register NAME");
            case ProblemCode.BAD_SIGNATURE ->
                Advice.of("restore the key that owns this name, or choose another: ")
                        .command("register NAME");
            case ProblemCode.JOIN_SECRET_REQUIRED -> JOIN;
            case ProblemCode.INVITATION_EXPIRED, ProblemCode.INVITATION_REVOKED, ProblemCode.INVITATION_USED_UP ->
                Advice.of("with the new link, run: ").command("join 'LINK'");
            case ProblemCode.INVITATION_NOT_FOUND -> Advice.ofCommand("admin invitations --all");
            case ProblemCode.UNKNOWN_PEER -> Advice.of("list the machines: ").command("who");
            case ProblemCode.BANNED -> Advice.of("contact the tracker's operator");
            case ProblemCode.TOO_MANY ->
                problem.isQuotaExceeded()
                        ? QuotaAdvice.RAISE
                        : Advice.of("retry in " + Count.of(Math.max(1, problem.retryAfterMillis() / 1_000), "second"));
            case ProblemCode.STORE_UNAVAILABLE ->
                Advice.of("retry in a moment; if it persists, check the tracker's log");
            case ProblemCode.HOST_NOT_VERIFIED ->
                Advice.of("check that the agent runs and that its port is forwarded: ")
                        .command("doctor");
            default -> Advice.NONE;
        };
    }
}
