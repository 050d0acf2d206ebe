package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.http.TrackerUntrustedException;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;

/** What the tracker's refusals mean for a person who asked the agent for something. */
public final class TrackerProblems {
    /** Advice for a reference that names no artifact. */
    public static final Advice LIST_ARTIFACTS =
            Advice.of("see what has been pushed: ").command("list --artifacts");

    private TrackerProblems() {}

    /** Work that makes requests to the tracker. */
    public interface Call<T> {
        T make() throws TrackerException, AgentException;
    }

    /** Makes the call, and turns a failure of the tracker into an error for the user. */
    public static <T> T explaining(Call<T> call) throws AgentException {
        try {
            return call.make();
        } catch (TrackerException e) {
            throw of(e);
        }
    }

    public static AgentException of(TrackerException failure) {
        AgentException error = ofCause(failure);
        return failure.unknownEffect()
                .map(effect -> error.reworded(effect.unknownAfter(error.getMessage()), effect.check()))
                .orElse(error);
    }

    private static AgentException ofCause(TrackerException failure) {
        return switch (failure) {
            case TrackerProblemException problem ->
                AgentException.relayed(
                        TrackerCaller.AGENT.kindOf(problem),
                        problem.code(),
                        messageOf(problem),
                        adviceFor(problem),
                        null);
            case TrackerUnreachableException gone ->
                ErrorCode.TRACKER_UNREACHABLE.exception(gone.getMessage(), gone.whatToCheck());
            case TrackerUntrustedException untrusted ->
                ErrorCode.TRACKER_UNTRUSTED.exception(
                        untrusted.getMessage(), "ask the tracker's operator for its join link");
            case UnreadableAnswerException odd ->
                ErrorCode.NOT_A_TRACKER.exception(
                        odd.getMessage(),
                        odd.advice()
                                .map(Advice::of)
                                .orElseGet(() -> Advice.of("check the tracker's address: ")
                                        .command("paths")));
        };
    }

    /** The tracker has refused a starting agent. Whatever the code, the agent is not allowed in. */
    public static AgentException ofSignIn(TrackerException refusal) {
        String message = "the tracker rejected this machine: " + refusal.getMessage();
        return refusal instanceof TrackerProblemException problem
                ? AgentException.relayed(AgentException.Kind.NOT_ALLOWED, problem.code(), message, Advice.NONE, null)
                : ErrorCode.TRACKER_REFUSED.exception(message, "");
    }

    /** For a missing session, the tracker's own text addresses callers of the REST API. */
    private static String messageOf(TrackerProblemException problem) {
        return problem.is(ProblemCode.NOT_SIGNED_IN) ? "the agent is not signed in" : problem.detail();
    }

    private static Advice adviceFor(TrackerProblemException problem) {
        return switch (problem.code()) {
            case ProblemCode.UNKNOWN_PEER -> Advice.of("see who is online: ").command("who");
            case ProblemCode.PEER_OFFLINE ->
                Advice.of("leave a message instead: ").command("message NAME TEXT");
            case ProblemCode.ARTIFACT_NOT_FOUND -> LIST_ARTIFACTS;
            case ProblemCode.VERSION_CONFLICT -> Advice.of("other pushes to this name are running; try again");
            case ProblemCode.INBOX_FULL -> Advice.of("try again when the recipient has read some messages");
            case ProblemCode.MESSAGE_TOO_LONG -> Advice.of("send it in parts, or offer it as a file");
            case ProblemCode.TOO_MANY ->
                problem.isQuotaExceeded()
                        ? QuotaAdvice.RAISE
                        : Advice.of(
                                "try again in " + Count.of(Math.max(1, problem.retryAfterMillis() / 1_000), "second"));
            case ProblemCode.NOT_SIGNED_IN ->
                Advice.of("this follows a ban or a change of keys; see why: ").command("doctor");
            case ProblemCode.STORE_UNAVAILABLE -> Advice.of("try again in a moment");
            default -> Advice.NONE;
        };
    }
}
