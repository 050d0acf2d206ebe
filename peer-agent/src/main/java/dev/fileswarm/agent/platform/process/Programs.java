package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the command lines that start other programs. The caller chooses their folder, variables and streams. */
public interface Programs {
    static Programs of(Platform platform) {
        return switch (platform) {
            case LINUX -> LinuxPrograms.INSTANCE;
            case POSIX -> PosixPrograms.INSTANCE;
            case WINDOWS -> WindowsPrograms.INSTANCE;
        };
    }

    static Programs current() {
        return of(Platform.current());
    }

    /** Runs a command of the system's shell. */
    List<String> shell(String command);

    /** Fails, and prints why, if the shell cannot parse the command. Runs nothing of it. */
    List<String> syntaxCheck(String command);

    /** Fails if the shell knows no command of this name. */
    List<String> lookup(String name);

    /** Runs a program under a soft limit on open files, as the shell prints it. An invalid limit is ignored. */
    List<String> withOpenFileLimit(String limit, List<String> program);

    /** Runs Fileswarm as its launcher does. The started process is the JVM. The variables must be the new process's, and may be changed. */
    default List<String> fileswarm(String launcher, List<String> arguments, Map<String, String> environment) {
        return Stream.concat(Stream.of(launcher), arguments.stream()).toList();
    }

    /** Runs a program that outlives this process and its terminal. The started process is the program itself. */
    List<String> detached(List<String> program);

    /** Opens an address in the user's browser. Empty if the variables show that this machine has no screen. */
    Optional<List<String>> browser(String address, Map<String, String> environment);

    /** The file that is always empty. */
    Path nullDevice();
}
