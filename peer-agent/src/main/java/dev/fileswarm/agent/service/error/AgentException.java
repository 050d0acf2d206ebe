package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.base.text.Advice;

/** Something that was asked of the agent failed: what happened, why, and what to try, fit to be shown to a person. */
public class AgentException extends Exception {
    /** What kind of failure it is; decides a command's exit status. */
    public enum Kind {
        FAILED,
        USAGE,
        NOT_FOUND,
        NOT_ALLOWED,
        NO_PEERS,
        INTEGRITY
    }

    private final Kind kind;
    private final String code;
    private final ErrorCode errorCode; // null for a code that has no constant
    private final transient Advice advice;
    private final String path;

    /**
     * @param code a stable word for programs, such as {@code file-not-found}
     * @param advice what to try; empty where there is nothing to try
     */
    public AgentException(Kind kind, String code, String message, Advice advice) {
        this(kind, code, message, advice, null);
    }

    /** @param path the file or folder that the file system refused; null for other failures */
    public AgentException(Kind kind, String code, String message, Advice advice, String path) {
        super(message);
        this.kind = kind;
        this.code = code;
        this.errorCode = ErrorCode.parse(code);
        this.advice = advice;
        this.path = path;
    }

    /** @param advice what to try; empty where there is nothing to try */
    public AgentException(ErrorCode code, String message, Advice advice) {
        this(code.kind(), code.text(), message, advice);
    }

    /** For advice that names no command. */
    public AgentException(Kind kind, String code, String message, String advice) {
        this(kind, code, message, Advice.of(advice));
    }

    /** For advice that names no command. */
    public AgentException(ErrorCode code, String message, String advice) {
        this(code, message, Advice.of(advice));
    }

    /** Whether this is the given error, also after it has crossed the local API. */
    public boolean is(ErrorCode code) {
        return errorCode == code;
    }

    public Kind kind() {
        return kind;
    }

    public String code() {
        return code;
    }

    public Advice advice() {
        return advice;
    }

    /** The file or folder that the file system refused; null for other failures. */
    public String path() {
        return path;
    }
}
