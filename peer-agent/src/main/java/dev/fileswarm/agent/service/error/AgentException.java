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
        INTEGRITY,
        /** Only for the failures of commands. */
        INTERRUPTED
    }

    private final Kind kind;
    private final String code;
    private final transient Advice advice;
    private final String path;

    /** Takes any code, such as one of the gateway's HTTP answers. {@code ArchitectureTest} lists the callers. */
    protected AgentException(Kind kind, String code, String message, Advice advice, String path) {
        super(message);
        this.kind = kind;
        this.code = code;
        this.advice = advice;
        this.path = path;
    }

    AgentException(ErrorCode code, String message, Advice advice, String path) {
        this(code.kind(), code.text(), message, advice, path);
        if (kind == Kind.INTERRUPTED) throw new IllegalArgumentException(code + " is only for commands");
    }

    protected AgentException(ErrorCode code, String message, Advice advice) {
        this(code, message, advice, null);
    }

    /** Passes on an error of a tracker or of another release, whose code may be missing from {@link ErrorCode}. */
    public static AgentException relayed(Kind kind, String code, String message, Advice advice, String path) {
        return new AgentException(kind, code, message, advice, path);
    }

    /** Returns an error with the same code and kind. */
    public AgentException reworded(String message, Advice advice) {
        return new AgentException(kind, code, message, advice, null);
    }

    /** Whether this is the given error, also after it has crossed the local API. */
    public boolean is(ErrorCode code) {
        return code.text().equals(this.code);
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
