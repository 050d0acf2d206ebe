package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Describes running processes, beyond what {@link ProcessHandle} does reliably. */
public interface Processes {
    static Processes of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxProcesses.INSTANCE;
            case POSIX -> PosixProcesses.INSTANCE;
            case WINDOWS -> WindowsProcesses.INSTANCE;
        };
    }

    static Processes current() {
        return of(Platform.current());
    }

    /** A zombie is not running, although the JDK calls it alive. In a container without an init process, an orphan stays one for ever. */
    boolean isRunning(ProcessHandle process);

    /** The arguments after the program's name. Empty if the process has ended, or if they cannot be read. */
    List<String> arguments(long pid);

    /** Whether the process is known to run under this account, with its standard output in the file. */
    boolean isOwnWithOutput(long pid, Path file);

    /** Names the first group of these files that this process has, and that another process of this account is known to lack. */
    Optional<String> findMissingGroup(long pid, List<Path> files);
}
