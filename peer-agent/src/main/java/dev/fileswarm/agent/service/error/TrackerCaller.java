package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The process that a tracker has refused. The released exit status of some refusals depends on it. */
@NullMarked
public enum TrackerCaller {
    COMMAND,
    AGENT;

    public Kind kindOf(TrackerProblemException problem) {
        for (ErrorCode code : overrides()) {
            if (problem.is(code.text())) return code.kind();
        }
        return switch (problem.status()) {
            case 401, 403 -> Kind.NOT_ALLOWED;
            case 404 -> Kind.NOT_FOUND;
            default -> Kind.FAILED;
        };
    }

    /** The refusals whose kind comes from the catalogue, and not from the HTTP status. */
    List<ErrorCode> overrides() {
        return switch (this) {
            case COMMAND ->
                List.of(
                        ErrorCode.VALIDATION_FAILED,
                        ErrorCode.NAME_INVALID,
                        ErrorCode.BAD_CONTENT_ID,
                        ErrorCode.NO_SUCH_CHUNK,
                        ErrorCode.NAME_TAKEN,
                        ErrorCode.NAME_NOT_REUSABLE);
            case AGENT ->
                List.of(
                        ErrorCode.VALIDATION_FAILED,
                        ErrorCode.NAME_INVALID,
                        ErrorCode.YOURSELF,
                        ErrorCode.EMPTY_MESSAGE,
                        ErrorCode.MESSAGE_TOO_LONG,
                        ErrorCode.PEER_OFFLINE);
        };
    }
}
