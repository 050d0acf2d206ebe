package dev.fileswarm.agent.cli.process;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Ends a command with words for the person who gave it.
 *
 * <p>{@code code} is stable and meant for scripts; the message says what happened, {@code why} the reason, and {@code
 * whatToTry} the next step. The reason may be null. A next step that names no command may be given as a string.
 */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ExitStatus status;
    private final String code;
    private final String why;
    private final transient Advice whatToTry;
    private final String path;

    public CommandFailure(ExitStatus status, String code, String message, String why, Advice whatToTry) {
        this(status, code, message, why, whatToTry, null);
    }

    public CommandFailure(ExitStatus status, String code, String message, String why, String whatToTry) {
        this(status, code, message, why, Advice.of(whatToTry));
    }

    private CommandFailure(ExitStatus status, String code, String message, String why, Advice whatToTry, String path) {
        super(message);
        this.status = status;
        this.code = code;
        this.why = why;
        this.whatToTry = whatToTry;
        this.path = path;
    }

    public static CommandFailure usage(String message, Advice whatToTry) {
        return new CommandFailure(ExitStatus.USAGE, "usage", message, null, whatToTry);
    }

    public static CommandFailure usage(String message, String whatToTry) {
        return usage(message, Advice.of(whatToTry));
    }

    public static CommandFailure notFound(String code, String message, Advice whatToTry) {
        return new CommandFailure(ExitStatus.NOT_FOUND, code, message, null, whatToTry);
    }

    public static CommandFailure notFound(String code, String message, String whatToTry) {
        return notFound(code, message, Advice.of(whatToTry));
    }

    public static CommandFailure failed(String code, String message, String why, Advice whatToTry) {
        return new CommandFailure(ExitStatus.FAILED, code, message, why, whatToTry);
    }

    public static CommandFailure failed(String code, String message, String why, String whatToTry) {
        return failed(code, message, why, Advice.of(whatToTry));
    }

    public static CommandFailure notAllowed(String code, String message, String why, Advice whatToTry) {
        return new CommandFailure(ExitStatus.NOT_ALLOWED, code, message, why, whatToTry);
    }

    public static CommandFailure notAllowed(String code, String message, String why, String whatToTry) {
        return notAllowed(code, message, why, Advice.of(whatToTry));
    }

    public static CommandFailure ofAgent(AgentException failed) {
        ExitStatus status = switch (failed.kind()) {
            case FAILED -> ExitStatus.FAILED;
            case USAGE -> ExitStatus.USAGE;
            case NOT_FOUND -> ExitStatus.NOT_FOUND;
            case NOT_ALLOWED -> ExitStatus.NOT_ALLOWED;
            case NO_PEERS -> ExitStatus.NO_PEERS;
            case INTEGRITY -> ExitStatus.INTEGRITY;
        };

        return new CommandFailure(status, failed.code(), failed.getMessage(), null, failed.advice(), failed.path());
    }

    public static CommandFailure ofDisk(FileSystemException disk) {
        String file = String.valueOf(disk.getFile());
        return switch (disk) {
            case NoSuchFileException _ -> notFound("no-such-file", "no such file: " + file, "check the path");
            case AccessDeniedException _ ->
                new CommandFailure(
                        ExitStatus.NOT_ALLOWED,
                        "file-access",
                        "cannot open " + file,
                        "permission denied",
                        Advice.of("check its owner and permissions"),
                        file);
            default -> ofAgent(DiskProblems.of(StoreException.of(disk, "use", Path.of(file))));
        };
    }

    /** What happened, why, and what to try, as far as that is known. */
    public Advice inOneLine() {
        Advice problem = Advice.of(why == null ? getMessage() : getMessage() + "; " + why);
        return whatToTry.isEmpty() ? problem : problem.and("; ").and(whatToTry);
    }

    public ExitStatus status() {
        return status;
    }

    public String code() {
        return code;
    }

    public String why() {
        return why;
    }

    public Advice whatToTry() {
        return whatToTry;
    }

    /** Whether the file system refused this folder, or something in it. */
    public boolean isAbout(Path folder) {
        return path != null && Path.of(path).startsWith(folder);
    }
}
