package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a subscription's command after a switch. What the publisher chose reaches the command only as environment variables. */
final class Hook {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration KILL_AFTER = Duration.ofSeconds(3);
    private static final long MAX_LOG_BYTES = 16 << 20;
    private static final int TAIL_BYTES = 700;

    private final Subscription subscription;
    private final Reference reference;
    private final BooleanSupplier isStopping;

    /**
     * Prepares the hook of one artifact.
     *
     * @param isStopping ends a running command when it becomes true
     */
    Hook(Subscription subscription, Reference reference, BooleanSupplier isStopping) {
        this.subscription = subscription;
        this.reference = reference;
        this.isStopping = isStopping;
    }

    /**
     * Runs the command, if there is one and the switch leads to a version, and returns why it failed.
     *
     * @throws CancellationException if it was ended because the subscription or the agent stops
     */
    Optional<String> run(SubscribedFolder folder, FolderRecord.Switch change) throws InterruptedException {
        String command = subscription.onUpdate();
        Long version = change.to();
        if (command == null || version == null) return Optional.empty();
        try {
            if (!change.isRevert()) Files.deleteIfExists(folder.hookLog());
            long logStart = folder.hookLog().toFile().length();
            Optional<String> problem = await(start(command, folder, version, change.from()), folder.hookLog());
            if (problem.isEmpty()) return problem;
            String output = tail(folder.hookLog(), logStart);
            return Optional.of("the hook " + problem.get() + (output.isEmpty() ? "" : ": " + output));
        } catch (IOException e) {
            return Optional.of("the hook could not be run: " + e.getMessage());
        }
    }

    /** The output goes to a file, so that a server which the command starts does not depend on a pipe. */
    private Process start(String command, SubscribedFolder folder, long version, @Nullable Long former)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(folder.path().toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.hookLog().toFile()));
        builder.environment()
                .putAll(Map.of(
                        "FILESWARM_ARTIFACT",
                        reference.owner() + "/" + reference.name(),
                        "FILESWARM_TAG",
                        reference.selector().toString(),
                        "FILESWARM_VERSION",
                        "v" + version,
                        "FILESWARM_PREVIOUS_VERSION",
                        former == null ? "" : "v" + former,
                        "FILESWARM_PATH",
                        folder.current().toString()));
        return builder.start();
    }

    private Optional<String> await(Process process, Path log) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try {
            while (!process.waitFor(POLL_INTERVAL)) {
                if (isStopping.getAsBoolean()) throw new CancellationException("the subscription stops");
                if (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)
                        >= subscription.hookTimeoutSeconds()) {
                    return Optional.of("timed out after " + subscription.hookTimeoutSeconds() + " s");
                }
                if (log.toFile().length() > MAX_LOG_BYTES) Files.write(log, new byte[0]);
            }
        } finally {
            if (process.isAlive()) terminate(process);
        }
        if (process.exitValue() == 0) return Optional.empty();
        // Ctrl-C signals the command together with the agent. That is no failure of the version.
        if (wasSignalled(process) && stopsSoon()) throw new CancellationException("the agent stops");
        return Optional.of("exited with status " + process.exitValue());
    }

    private static boolean wasSignalled(Process process) {
        return process.exitValue() > 128;
    }

    private boolean stopsSoon() throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!isStopping.getAsBoolean() && System.nanoTime() - startNanos < KILL_AFTER.toNanos())
            Thread.sleep(POLL_INTERVAL);
        return isStopping.getAsBoolean();
    }

    /** Sends SIGTERM to the command and its descendants, and SIGKILL to those that outlast the command or a grace period. */
    private static void terminate(Process process) throws InterruptedException {
        List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        family.forEach(ProcessHandle::destroy);
        process.waitFor(KILL_AFTER);
        Stream.concat(process.descendants(), family.stream()).forEach(ProcessHandle::destroyForcibly);
    }

    private static String tail(Path log, long start) throws IOException {
        if (!Files.exists(log)) return "";
        long sizeBytes = Files.size(log);
        long first = start > sizeBytes ? 0 : start; // the log has been emptied meanwhile
        long skipped = Math.max(first, sizeBytes - TAIL_BYTES);
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(skipped);
            String text = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8).strip();
            return skipped == first ? text : "..." + text;
        }
    }
}
