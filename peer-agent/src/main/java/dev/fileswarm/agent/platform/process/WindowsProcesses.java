package dev.fileswarm.agent.platform.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows only what {@link ProcessHandle} tells, which on Windows excludes the arguments. A run is a process with its living descendants. */
final class WindowsProcesses implements Processes, Runs {
    static final WindowsProcesses INSTANCE = new WindowsProcesses();

    @Override
    public boolean isRunning(ProcessHandle process) {
        return process.isAlive();
    }

    @Override
    public List<String> arguments(long pid) {
        return List.of();
    }

    @Override
    public boolean isOwnWithOutput(long pid, Path file) {
        return false;
    }

    @Override
    public Optional<String> findMissingGroup(long pid, List<Path> files) {
        return Optional.empty();
    }

    @Override
    public void mark(ProcessBuilder builder, String id) {}

    @Override
    public Stream<ProcessHandle> findMarked(String id, @Nullable Long rootPid) {
        return Stream.empty();
    }

    @Override
    public Stream<ProcessHandle> writersTo(ProcessHandle reader, Set<ProcessHandle> candidates) {
        return Stream.empty();
    }

    /** Windows has no such signal, so this ends them at once. */
    @Override
    public void sendSigterm(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
    }
}
