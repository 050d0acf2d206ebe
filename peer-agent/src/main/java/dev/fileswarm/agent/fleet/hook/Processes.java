package dev.fileswarm.agent.fleet.hook;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads what Linux's {@code /proc} shows this account about other processes. Elsewhere it finds nothing. */
public final class Processes {
    /** The programs that do not pass SIGTERM on to the commands that they run. */
    public static final Set<String> SHELLS =
            Set.of("sh", "ash", "bash", "busybox", "dash", "fish", "ksh", "ksh93", "mksh", "zsh");

    /** The shells that keep waiting for a suspended command. In zsh, {@code wait} returns. */
    public static final Set<String> PATIENT_SHELLS = Set.of("sh", "ash", "bash", "busybox", "dash");

    // Positions in /proc/PID/stat, after the command's name.
    private static final int STATE = 0;
    private static final int GROUP = 2;
    private static final int SESSION = 3;
    private static final int THREADS = 17;
    private static final int CAUGHT_SIGNALS = 31;

    private static final long SIGTERM_BIT = 1 << 14;

    private Processes() {}

    /**
     * A zombie is not running. In a container without an init process, an orphan stays one for ever. A process shows as a zombie once
     * its first thread has ended, but keeps its ports until the last has.
     */
    public static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !(statField(process, STATE).equals("Z")
                        && statField(process, THREADS).equals("1"));
    }

    static boolean isInSession(ProcessHandle process, long session) {
        return statField(process, SESSION).equals(Long.toString(session));
    }

    /** Also true for a shell script, and for a shell whose file an upgrade has replaced. */
    static boolean isShell(ProcessHandle process) {
        return SHELLS.contains(programOf(process));
    }

    static String programOf(ProcessHandle process) {
        String program = process.info().command().orElse("").replace(" (deleted)", "");
        return program.substring(program.lastIndexOf('/') + 1);
    }

    static boolean catchesSigterm(ProcessHandle process) {
        String caught = statField(process, CAUGHT_SIGNALS);
        return !caught.isEmpty() && (Long.parseUnsignedLong(caught) & SIGTERM_BIT) != 0;
    }

    /** False for the job of a shell with job control. */
    static boolean isInLeadersGroup(ProcessHandle process) {
        return statField(process, GROUP).equals(statField(process, SESSION));
    }

    /** Whether the process needs a processor or waits for a disk. */
    static boolean isBusy(ProcessHandle process) {
        return Set.of("R", "D").contains(statField(process, STATE));
    }

    /** Those of the candidates whose stdout or stderr is piped into the reader's stdin. */
    static Stream<ProcessHandle> writersTo(ProcessHandle reader, Set<ProcessHandle> candidates) {
        Path input = targetOf(entry(reader, "fd/0"));
        if (!input.toString().startsWith("pipe:")) return Stream.empty();
        return candidates.stream()
                .filter(writer ->
                        input.equals(targetOf(entry(writer, "fd/1"))) || input.equals(targetOf(entry(writer, "fd/2"))));
    }

    /** Whether the process was started with this environment variable. */
    static boolean hasVariable(ProcessHandle process, String name, String value) {
        return List.of(read(process, "environ").split("\0")).contains(name + "=" + value);
    }

    /** Names another process that runs from the folder, works in it, has one of its files open, or was given its path. */
    public static Optional<String> findUser(Path folder) throws IOException {
        if (!Files.exists(folder)) return Optional.empty();
        Path real = folder.toRealPath();
        return ProcessHandle.allProcesses()
                .filter(process -> !process.equals(ProcessHandle.current()) && uses(process, real))
                .findFirst()
                .map(process -> "process " + process.pid() + " ("
                        + read(process, "comm").strip() + ")");
    }

    private static boolean uses(ProcessHandle process, Path folder) {
        String commandLine = read(process, "cmdline");
        if (commandLine.isEmpty()) return false; // a kernel thread or a zombie
        return Stream.concat(Stream.of(entry(process, "cwd"), entry(process, "exe")), descriptors(process))
                        .anyMatch(link -> targetOf(link).startsWith(folder))
                || commandLine.contains(folder + "/")
                || read(process, "maps").contains(folder + "/");
    }

    /** The open sockets of the process, each as {@code socket:[INODE]}. */
    public static Stream<String> sockets(ProcessHandle process) {
        return descriptors(process).map(link -> targetOf(link).toString()).filter(name -> name.startsWith("socket:"));
    }

    private static Stream<Path> descriptors(ProcessHandle process) {
        return Stream.ofNullable(entry(process, "fd").toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath);
    }

    /** The empty path if the link cannot be read. */
    private static Path targetOf(Path link) {
        try {
            return Files.readSymbolicLink(link);
        } catch (IOException e) {
            return Path.of("");
        }
    }

    private static String statField(ProcessHandle process, int position) {
        String stat = read(process, "stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return position < fields.length ? fields[position] : "";
    }

    private static String read(ProcessHandle process, String name) {
        try {
            return new String(Files.readAllBytes(entry(process, name)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // it has ended, or belongs to another account
        }
    }

    private static Path entry(ProcessHandle process, String name) {
        return Path.of("/proc", Long.toString(process.pid()), name);
    }
}
