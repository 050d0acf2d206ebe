package dev.fileswarm.agent.tracker.http;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;

/** Reads a tracker's answers, and turns its problems into exceptions. */
public final class Answers {
    private static final JavaType PROBLEM = Json.type(ProblemBody.class);
    private static final String PROBLEM_TYPE_PREFIX = "urn:fileswarm:problem:";
    private static final int MAX_DETAIL_LENGTH = 500;

    private Answers() {}

    private record ProblemBody(
            String type,
            String title,
            String detail,
            String code,
            List<TrackerProblemException.FieldError> errors,
            String peer,
            String quota) {}

    /** Whether another server answered. Trackers of all releases send the expected body, or a problem of their own type. */
    public static boolean isForeign(TrackerHttp.Answer answer) {
        if (!answer.isSuccess()) return problemBody(answer) == null;
        return !answer.expected().matches(answer.status(), answer.body());
    }

    /** Whether no working tracker answered, so that another address or a later attempt may succeed. */
    static boolean isOutage(TrackerHttp.Answer answer) {
        if (isForeign(answer)) return answer.isUnavailable() || foreign(answer).isPassing();
        return answer.isUnavailable()
                && !(problem(answer) instanceof TrackerProblemException refusal && refusal.needsUpgrade());
    }

    public static TrackerHttp.Answer requireOk(TrackerHttp.Answer answer) throws TrackerException {
        if (answer.isSuccess() && !isForeign(answer)) return answer;
        throw problem(answer);
    }

    public static <T> T read(TrackerHttp.Answer answer, JavaType type) throws UnreadableAnswerException {
        try {
            T value = Json.read(answer.body(), type);
            if (value != null) return value;
        } catch (JacksonException e) {
            throw new UnreadableAnswerException(answer.from(), shortened(e.getOriginalMessage()), e);
        }
        throw new UnreadableAnswerException(answer.from(), "the body is empty", null);
    }

    private static TrackerException problem(TrackerHttp.Answer answer) {
        ProblemBody body = problemBody(answer);
        if (body == null) return foreign(answer);
        String detail = firstWords(body.detail(), body.title(), "the tracker rejected the request: " + body.code());
        List<TrackerProblemException.FieldError> errors = body.errors() == null ? List.of() : body.errors();
        return new TrackerProblemException(
                answer.status(),
                body.code(),
                shortened(detail),
                errors,
                answer.retryAfterMillis(),
                body.peer(),
                body.quota());
    }

    private static TrackerException foreign(TrackerHttp.Answer answer) {
        String url = answer.from().url();
        if (expectsHttps(answer))
            return new UnreadableAnswerException(answer.from(), "the server expects https, not http", null);
        if (answer.isTooLarge())
            return proxyProblem(
                    answer, ProblemCode.TOO_LARGE, "The request exceeds the size limit of the proxy at " + url + ".");
        if (answer.isUnavailable())
            return proxyProblem(
                    answer,
                    ProblemCode.STORE_UNAVAILABLE,
                    "The tracker at " + url + " is not ready (" + answer.status() + ").");
        return UnreadableAnswerException.outage(answer);
    }

    /** A proxy's status that callers handle like the tracker's own. */
    private static TrackerException proxyProblem(TrackerHttp.Answer answer, String code, String detail) {
        return new TrackerProblemException(
                answer.status(), code, detail, List.of(), answer.retryAfterMillis(), null, null);
    }

    private static boolean expectsHttps(TrackerHttp.Answer answer) {
        return answer.status() == 400
                && Stream.of("TLS", "HTTPS").anyMatch(new String(answer.body(), StandardCharsets.UTF_8)::contains);
    }

    /** Null if the answer is not a tracker's problem. An API gateway's JSON may have a code too. */
    private static ProblemBody problemBody(TrackerHttp.Answer answer) {
        try {
            ProblemBody body = Json.read(answer.body(), PROBLEM);
            boolean isTrackers = body != null
                    && body.code() != null
                    && body.type() != null
                    && body.type().startsWith(PROBLEM_TYPE_PREFIX);
            return isTrackers ? body : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static String firstWords(String... texts) {
        return Stream.of(texts)
                .filter(text -> text != null && !text.isBlank())
                .findFirst()
                .orElseThrow();
    }

    private static String shortened(String text) {
        return text.length() <= MAX_DETAIL_LENGTH ? text : text.substring(0, MAX_DETAIL_LENGTH) + "…";
    }
}
