package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.protocol.Releases;
import java.util.List;

/** The tracker refused, and said why (RFC 9457). {@link #code} is stable; see {@link ProblemCode}. */
public final class TrackerProblemException extends TrackerException {
    public static final int UNAUTHORIZED = 401;
    private static final int UPGRADE_REQUIRED = 426;

    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final transient List<FieldError> errors;
    private final long retryAfterMillis;
    private final String peer; // null where the tracker names none
    private final String quota; // likewise

    /** One value that the tracker refused. */
    public record FieldError(String field, String message) {}

    public TrackerProblemException(
            int status,
            String code,
            String detail,
            List<FieldError> errors,
            long retryAfterMillis,
            String peer,
            String quota) {
        super(detail, null);
        this.status = status;
        this.code = code;
        this.errors = List.copyOf(errors);
        this.retryAfterMillis = retryAfterMillis;
        this.peer = peer;
        this.quota = quota;
    }

    /** The agent's own refusal of a tracker, which an earlier release cannot word. */
    public static TrackerProblemException trackerTooOld(String url, String version) {
        String detail = "the tracker at " + url + " is of release " + version + ", and this machine needs "
                + Releases.OLDEST + " or later; ask its operator to upgrade the tracker";
        return new TrackerProblemException(
                UPGRADE_REQUIRED, ProblemCode.TRACKER_TOO_OLD, detail, List.of(), 0, null, null);
    }

    /** The same refusal for another call, whose {@link Effect} is its own. */
    public TrackerProblemException repeated() {
        return new TrackerProblemException(status, code, detail(), errors, retryAfterMillis, peer, quota);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** Which problem it is, such as {@code name-taken}. */
    public String code() {
        return code;
    }

    public boolean is(String otherCode) {
        return code.equals(otherCode);
    }

    /** What happened, in the tracker's words. */
    public String detail() {
        return getMessage();
    }

    /** The values that were refused; empty where it is not about values. */
    public List<FieldError> errors() {
        return errors;
    }

    /** How long the tracker asked to wait; 0 where it did not. */
    public long retryAfterMillis() {
        return retryAfterMillis;
    }

    /** Whether the tracker says that it does not know this name. */
    public boolean isUnknownPeer(String name) {
        return is(ProblemCode.UNKNOWN_PEER) && name.equals(peer);
    }

    /** Whether the token is no good any more, so that signing in again helps. */
    public boolean isTokenEnded() {
        return status == UNAUTHORIZED;
    }

    /** Whether a plain HTTP request reached an HTTPS port.  */
    public boolean isHttpsRequired() {
        return is(ProblemCode.MALFORMED_REQUEST) && errors.stream().anyMatch(error -> "scheme".equals(error.field()));
    }

    /** Whether the tracker or this agent must be upgraded. Until then, the agent keeps its work as in an outage. */
    public boolean needsUpgrade() {
        return is(ProblemCode.AGENT_TOO_OLD) || is(ProblemCode.TRACKER_TOO_OLD);
    }

    @Override
    public boolean isPassing() {
        return status == 429 || status >= 500 || needsUpgrade();
    }

    @Override
    public boolean isQuotaExceeded() {
        return is(ProblemCode.TOO_MANY) && quota != null;
    }
}
