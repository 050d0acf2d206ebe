package dev.fileswarm.tracker.problem;

import java.time.Duration;
import java.util.List;

/** Ends a request with a problem. The detail is for the person who sent the request: what, why, and what to try. */
public class ProblemException extends RuntimeException {
    private static final long STORE_RETRY_SECONDS = 2;
    private static final String CONTENT_ID_ADVICE = " To print a file's content id, run: fileswarm id FILE";

    private final ErrorCode code;
    private final transient List<FieldProblem> errors;
    private final long retryAfterSeconds;
    private final String peer;
    private final String quota;

    public ProblemException(ErrorCode code, String detail) {
        this(code, detail, List.of());
    }

    public ProblemException(ErrorCode code, String detail, List<FieldProblem> errors) {
        this(code, detail, errors, 0, null, null);
    }

    private ProblemException(
            ErrorCode code,
            String detail,
            List<FieldProblem> errors,
            long retryAfterSeconds,
            String peer,
            String quota) {
        super(code == ErrorCode.BAD_CONTENT_ID ? detail + CONTENT_ID_ADVICE : detail);
        this.code = code;
        this.errors = List.copyOf(errors);
        this.retryAfterSeconds = retryAfterSeconds;
        this.peer = peer;
        this.quota = quota;
    }

    /** Refuses the value of one field or parameter. The message continues the field's name: "must be ...". */
    public static ProblemException invalid(String field, String message) {
        return Classifier.notAllowed(field, message);
    }

    public static ProblemException tooMany(String detail, Duration retryAfter) {
        return new ProblemException(
                ErrorCode.TOO_MANY, detail, List.of(), Math.max(1, retryAfter.toSeconds()), null, null);
    }

    public static ProblemException overQuota(String quota, String detail, Duration retryAfter) {
        return new ProblemException(ErrorCode.TOO_MANY, detail, List.of(), retryAfter.toSeconds(), null, quota);
    }

    public static ProblemException unknownPeer(String name, String detail) {
        return new ProblemException(ErrorCode.UNKNOWN_PEER, detail, List.of(), 0, name, null);
    }

    static ProblemException storeDown() {
        return new ProblemException(
                ErrorCode.STORE_UNAVAILABLE,
                "The tracker's store is temporarily unavailable. Try again shortly.",
                List.of(),
                STORE_RETRY_SECONDS,
                null,
                null);
    }

    public static ProblemException notSignedIn() {
        return new ProblemException(
                ErrorCode.NOT_SIGNED_IN, "Sign in, and send the token as 'Authorization: Bearer TOKEN'.");
    }

    public ErrorCode code() {
        return code;
    }

    public List<FieldProblem> errors() {
        return errors;
    }

    /** The name that is not registered; null for other problems. */
    String peer() {
        return peer;
    }

    /** The name of the quota that is used up; null for other problems. */
    String quota() {
        return quota;
    }

    /** What the answer's Retry-After says; 0 for none. */
    long retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
