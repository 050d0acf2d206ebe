package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a {@link ProcessTree} that depends on the platform. A run is a command with every process that it starts. */
interface Runs {
    static Runs of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxRuns.INSTANCE;
            case POSIX -> PosixRuns.INSTANCE;
            case WINDOWS -> WindowsProcesses.INSTANCE;
        };
    }

    /** Changes the builder so that its process, and each descendant, can be recognized after its parent has ended. */
    void mark(ProcessBuilder builder, String id);

    /** Finds the marked processes. The pid of the run's first process is null if another process has started the run. */
    Stream<ProcessHandle> findMarked(String id, @Nullable Long rootPid);

    /** Those of the candidates that are known to pipe their stdout or stderr into the reader's stdin. */
    Stream<ProcessHandle> writersTo(ProcessHandle reader, Set<ProcessHandle> candidates);

    void sendSigterm(List<ProcessHandle> processes) throws InterruptedException;
}
