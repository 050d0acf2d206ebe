package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.service.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs a subscription's command after a switch. What the publisher chose reaches the command only as environment variables. */
final class Hook {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long an interrupted hook waits for the tracker before it runs again. */
    private static final Duration GOAL_TIMEOUT = Duration.ofSeconds(10);

    // How long a failed hook waits to see whether the agent is being stopped too.
    private static final Duration GRACE = Duration.ofMillis(300);
    private static final Duration GRACE_AFTER_SIGNAL = Duration.ofSeconds(3);
    private static final Duration GRACE_IN_SHUTDOWN = Duration.ofMinutes(5);

    private final Subscription subscription;
    private final Reference reference;
    private final FollowerStatus status;
    private final BooleanSupplier isShuttingDown;

    /**
     * Prepares the hook of one artifact.
     *
     * @param status ends a running command by a stop or a rollback
     * @param isShuttingDown whether the machine is
     */
    Hook(Subscription subscription, Reference reference, FollowerStatus status, BooleanSupplier isShuttingDown) {
        this.subscription = subscription;
        this.reference = reference;
        this.status = status;
        this.isShuttingDown = isShuttingDown;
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
        status.showHook(version);
        try {
            if (!change.isRevert()) Files.deleteIfExists(folder.hookLog());
            HookLog log = new HookLog(folder.hookLog());
            HookProcess process = start(command, folder, version, change.keepsLink() ? null : change.from(), log);
            Optional<String> problem = await(process, change, log);
            if (problem.isEmpty()) return problem;
            String output = log.tail();
            if (!change.isRevert()) process.terminate(); // nothing of the failed version may act after the revert
            return Optional.of("the hook " + problem.get() + (output.isEmpty() ? "" : ": " + output));
        } catch (IOException e) {
            return Optional.of("the hook could not be run: " + e.getMessage());
        } finally {
            status.showHook(null);
        }
    }

    /** Why an interrupted run must not be repeated; empty if it may. */
    Optional<String> whyNotRepeated(FolderRecord.Switch change) throws InterruptedException {
        if (subscription.onUpdate() == null) return Optional.empty();
        if (change.wasResumed() != null)
            return Optional.of(
                    "the hook was interrupted twice, so the version may have ended the agent or its machine; only rollout retry or other options try it again");
        Optional<Goal> known = status.peekGoal(GOAL_TIMEOUT);
        if (status.isStopping()) throw new CancellationException("the subscription stops");
        return known.filter(goal -> goal.undoes(change)
                        || (goal.isHalted()
                                && Objects.equals(change.to(), goal.version().number())))
                .map(goal -> "the hook was interrupted, and is not repeated after a "
                        + (goal.isHalted() ? "halt" : "rollback"));
    }

    private HookProcess start(String command, SubscribedFolder folder, long version, @Nullable Long former, HookLog log)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(folder.path().toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.redirect());
        // A hook's output goes to the tracker, where other members read it.
        builder.environment().keySet().removeAll(Set.of("FILESWARM_JOIN_LINK", "FILESWARM_OPERATOR_TOKEN"));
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
        return new HookProcess(builder);
    }

    private Optional<String> await(HookProcess run, FolderRecord.Switch change, HookLog log)
            throws IOException, InterruptedException {
        Process process = run.shell();
        long startNanos = System.nanoTime();
        try {
            while (!process.waitFor(POLL_INTERVAL)) {
                if (status.isStopping()) throw new CancellationException("the subscription stops");
                if (!change.isRevert() && status.undoes(change)) return Optional.of("was ended by a rollback");
                if (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)
                        >= subscription.hookTimeoutSeconds()) {
                    return Optional.of("timed out after " + subscription.hookTimeoutSeconds() + " s");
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
        while (!status.isStopping() && System.nanoTime() - startNanos < grace.toNanos()) Thread.sleep(POLL_INTERVAL);
        return status.isStopping();
    }
}
