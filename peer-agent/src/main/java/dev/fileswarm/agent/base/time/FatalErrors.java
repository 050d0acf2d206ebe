package dev.fileswarm.agent.base.time;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an agent's process after an error that restarting a loop cannot repair, so that its service manager restarts it. An {@link
 * OutOfMemoryError} may have left any object half updated, and the JVM never retries a class that failed with a {@link LinkageError}.
 *
 * <p>{@code -XX:+ExitOnOutOfMemoryError} would exit with 3, which means "not found", and would miss a lack of direct buffers.
 */
@NullMarked
public final class FatalErrors {
    public static final String OUT_OF_MEMORY = "the agent is out of memory, and exits";

    private static final Logger log = LoggerFactory.getLogger(FatalErrors.class);
    private static final int MAX_CAUSES = 16;

    /** Null where the agent shares its JVM, as in tests. */
    private static volatile @Nullable FatalErrors installed;

    // Prepared in advance, because even resolving a class needs memory.
    private final Runtime runtime = Runtime.getRuntime();
    private final FileOutputStream stderr = new FileOutputStream(FileDescriptor.err);
    private final byte[] outOfMemoryLine;
    private final int exitStatus;

    private FatalErrors(int exitStatus, String outOfMemoryLine) {
        this.exitStatus = exitStatus;
        this.outOfMemoryLine = (outOfMemoryLine + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * From now on, a fatal error on any thread ends the process.
     *
     * @param outOfMemoryLine goes to stderr if no memory is left for logging
     */
    public static void install(int exitStatus, String outOfMemoryLine) {
        var _ = isFatal(new IllegalStateException()); // resolves the classes that it tests for
        installed = new FatalErrors(exitStatus, outOfMemoryLine);
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> report(error));
    }

    /** For code that catches errors. Call it before anything that needs memory. */
    public static void exitIfFatal(Throwable error) {
        FatalErrors handler = installed;
        if (handler != null && isFatal(error)) handler.exit(error);
    }

    /** Exits, or logs the error. The message names its origin, because the log on stderr has no stack traces. */
    static void report(Throwable error) {
        exitIfFatal(error);
        StackTraceElement[] trace = error.getStackTrace();
        log.error(
                "Unexpected error in '{}'{}",
                Thread.currentThread().getName(),
                trace.length == 0 ? "" : " at " + trace[0],
                error);
    }

    static boolean isFatal(Throwable error) {
        return isOutOfMemory(error) || error instanceof LinkageError;
    }

    private static boolean isOutOfMemory(Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) return true;
            cause = cause.getCause();
        }
        return false;
    }

    /** Skips the shutdown hooks, which need memory. A home survives a kill at any moment. */
    private void exit(Throwable error) {
        try {
            log.error(isOutOfMemory(error) ? OUT_OF_MEMORY : "the agent cannot load its code, and exits", error);
        } catch (Throwable e) {
            writePreparedLine();
        } finally {
            runtime.halt(exitStatus);
        }
    }

    private void writePreparedLine() {
        try {
            stderr.write(outOfMemoryLine);
        } catch (IOException e) {
            // The exit status still reports the failure.
        }
    }
}
