package dev.fileswarm.tracker.startup.failure;

import com.mongodb.MongoException;
import dev.fileswarm.tracker.backup.BackupException;
import dev.fileswarm.tracker.embedded.EmbeddedStoreException;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.NestedExceptionUtils;

/** Turns an exception during start-up into a one-line message that the operator can act on. */
@NullMarked
public final class StartFailures {
    private StartFailures() {}

    public static StartFailure of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case StartFailure known -> {
                    return known;
                }
                case PortInUseException port -> {
                    return portInUse(port.getPort());
                }
                case EmbeddedStoreException store -> {
                    return StartFailure.failed(firstLine(store));
                }
                case BackupException refused -> {
                    return StartFailure.failed(firstLine(refused));
                }
                case StoreFormat.TooNew refused -> {
                    return StartFailure.failed(firstLine(refused));
                }
                case MongoException store -> {
                    return StartFailure.failed("cannot set up the database: " + firstLine(store));
                }
                default -> {}
            }
        }
        LoggerFactory.getLogger(StartFailures.class).debug("Start-up failed", failure);
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        return StartFailure.failed(
                "cannot start the tracker: " + root.getClass().getSimpleName() + ": " + firstLine(root)
                        + " (set LOGGING_LEVEL_DEV_FILESWARM=debug for details)");
    }

    public static StartFailure portInUse(int port) {
        return StartFailure.failed("port " + port
                + " is already in use; stop the other program, or choose another --port or --management-port");
    }

    /** Returns why a file operation failed, without the path. */
    public static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or folder";
            case AccessDeniedException _ -> "permission denied";
            case CharacterCodingException _ -> "not UTF-8 text";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> firstLine(failure);
        };
    }

    /** Whether a local write has failed for lack of space. Java gives only the system's message, not its error number. */
    public static boolean isOutOfSpace(Throwable failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure) instanceof IOException cause
                && reason(cause).matches("(?i).*(no space left|quota exceeded).*");
    }

    /** Returns the first line of the message, without the dump that the MongoDB driver appends. */
    public static String firstLine(Throwable failure) {
        return String.valueOf(failure.getMessage())
                .replaceFirst("(?s)(\\R|\\. Client view|\\. The full response).*", "");
    }
}
