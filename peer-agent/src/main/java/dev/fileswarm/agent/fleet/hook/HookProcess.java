package dev.fileswarm.agent.fleet.hook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One run of a hook, with every process that it starts. A process belongs to the run if it descends from the hook's shell,
 * is in the shell's session, or has inherited the run's id in its environment. The last two find orphans, and need Linux.
 */
final class HookProcess {
    private static final String RUN_VARIABLE = "FILESWARM_HOOK_RUN";
    private static final Duration KILL_AFTER = Duration.ofSeconds(3);

    /** Only a parent is told when a process ends. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Bounds the wait for a process that this account may not signal. */
    private static final int MAX_KILL_ROUNDS = 20;

    /** Replaces itself with the shell, whose process id becomes the id of a new session. */
    private static final List<String> NEW_SESSION = Stream.of("/usr/bin/setsid", "/bin/setsid")
            .filter(program -> Files.isExecutable(Path.of(program)))
            .limit(1)
            .toList();

    private final String id = UUID.randomUUID().toString();
    private final Process shell;
    private final Set<ProcessHandle> members = new HashSet<>();

    /** Starts the builder's command. */
    HookProcess(ProcessBuilder builder) throws IOException {
        builder.command().addAll(0, NEW_SESSION);
        builder.environment().put(RUN_VARIABLE, id);
        this.shell = builder.start();
        members.add(shell.toHandle());
    }

    Process shell() {
        return shell;
    }

    /** Sends SIGTERM to the processes of this run, and SIGKILL to those that outlast a grace period. */
    void terminate() throws InterruptedException {
        findMembers().forEach(ProcessHandle::destroy);
        long deadlineNanos = System.nanoTime() + KILL_AFTER.toNanos();
        while (members.stream().anyMatch(Processes::isRunning) && System.nanoTime() - deadlineNanos < 0)
            Thread.sleep(POLL_INTERVAL);
        for (int round = 0; round < MAX_KILL_ROUNDS && !findMembers().isEmpty(); round++) {
            members.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private Set<ProcessHandle> findMembers() {
        ProcessHandle.allProcesses()
                .filter(process ->
                        Processes.isInSession(process, shell.pid()) || Processes.hasVariable(process, RUN_VARIABLE, id))
                .forEach(members::add);
        members.removeIf(process -> !Processes.isRunning(process));
        members.addAll(members.stream()
                .flatMap(ProcessHandle::descendants)
                .filter(Processes::isRunning)
                .toList());
        return members;
    }
}
