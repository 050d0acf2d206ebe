package dev.fileswarm.agent.fleet.hook;

import dev.fileswarm.agent.base.model.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs a command after a switch. What the publisher chose reaches the command only as environment variables. */
public final class Hook {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    // How long a failed hook waits to see whether this process is being stopped too.
    private static final Duration GRACE = Duration.ofMillis(300);
    private static final Duration GRACE_AFTER_SIGNAL = Duration.ofSeconds(3);
    private static final Duration GRACE_IN_SHUTDOWN = Duration.ofMinutes(5);

    /**
     * One run of the command.
     *
     * @param tag has an owner
     * @param link points to the version; the command runs in its folder
     * @param isRevert whether it undoes a failed run, whose log it continues
     */
    public record Run(
            Reference tag,
            Path link,
            Path log,
            long version,
            @Nullable Long former,
            boolean isRevert) {}

    private final String command;
    private final long timeoutSeconds;
    private final BooleanSupplier isStopping;
    private final BooleanSupplier isShuttingDown;

    public Hook(String command, long timeoutSeconds, BooleanSupplier isStopping) {
        this(command, timeoutSeconds, isStopping, SystemShutdown::isUnderWay);
    }

    Hook(String command, long timeoutSeconds, BooleanSupplier isStopping, BooleanSupplier isShuttingDown) {
        this.command = command;
        this.timeoutSeconds = timeoutSeconds;
        this.isStopping = isStopping;
        this.isShuttingDown = isShuttingDown;
    }

    /**
     * Runs the command, and returns why it failed, in words that follow "the hook".
     *
     * @param isUndone ends the command once it is true
     * @throws CancellationException if the command was ended because the caller stops
     */
    public Optional<String> run(Run run, BooleanSupplier isUndone) throws InterruptedException {
        try {
            if (!run.isRevert()) Files.deleteIfExists(run.log());
            HookLog log = new HookLog(run.log());
            HookProcess process = start(run, log);
            Optional<String> problem = await(process, isUndone, log);
            if (problem.isEmpty()) return problem;
            String output = log.tail();
            if (!run.isRevert()) process.terminate(); // nothing of the failed version may act after the revert
            return Optional.of(problem.get() + (output.isEmpty() ? "" : ": " + output));
        } catch (IOException e) {
            return Optional.of("could not be run: " + e.getMessage());
        }
    }

    private HookProcess start(Run run, HookLog log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(run.link().toFile().getParentFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.redirect());
        // A hook's output goes to the tracker, where other members read it.
        builder.environment().keySet().removeAll(Set.of("FILESWARM_JOIN_LINK", "FILESWARM_OPERATOR_TOKEN"));
        builder.environment()
                .putAll(Map.of(
                        "FILESWARM_ARTIFACT",
                        run.tag().owner() + "/" + run.tag().name(),
                        "FILESWARM_TAG",
                        run.tag().selector().toString(),
                        "FILESWARM_VERSION",
                        "v" + run.version(),
                        "FILESWARM_PREVIOUS_VERSION",
                        run.former() == null ? "" : "v" + run.former(),
                        "FILESWARM_PATH",
                        run.link().toString()));
        return new HookProcess(builder);
    }

    private Optional<String> await(HookProcess run, BooleanSupplier isUndone, HookLog log)
            throws IOException, InterruptedException {
        Process process = run.shell();
        long startNanos = System.nanoTime();
        try {
            while (!process.waitFor(POLL_INTERVAL)) {
                if (isStopping.getAsBoolean()) throw new CancellationException("the subscription stops");
                if (isUndone.getAsBoolean()) return Optional.of("was ended by a rollback");
                if (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) >= timeoutSeconds) {
                    return Optional.of("timed out after " + timeoutSeconds + " s");
                }
                log.emptyIfTooLarge();
            }
        } finally {
            if (process.isAlive()) run.terminate();
        }
        if (process.exitValue() == 0) return Optional.empty();
        // Whatever stops the agent may reach the hook or its service first. That is no failure of the version.
        if (stopsWithin(graceFor(process))) throw new CancellationException("the agent stops");
        return Optional.of("exited with status " + process.exitValue());
    }

    private Duration graceFor(Process failed) {
        if (isShuttingDown.getAsBoolean()) return GRACE_IN_SHUTDOWN;
        return failed.exitValue() > 128 ? GRACE_AFTER_SIGNAL : GRACE;
    }

    private boolean stopsWithin(Duration grace) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!isStopping.getAsBoolean() && System.nanoTime() - startNanos < grace.toNanos())
            Thread.sleep(POLL_INTERVAL);
        return isStopping.getAsBoolean();
    }
}
