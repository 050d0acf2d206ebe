package dev.fileswarm.agent.platform.process;

import dev.fileswarm.protocol.WindowsArguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts programs directly, and the user's commands through {@code cmd.exe}. */
final class WindowsPrograms implements Programs {
    static final Programs INSTANCE = new WindowsPrograms();

    /** What {@code launch.cmd} tells the JVM about the installation. */
    private static final List<String> LAUNCHER_PROPERTIES = List.of(
            "fileswarm.launcher",
            "fileswarm.called",
            "fileswarm.package",
            "fileswarm.jvmOptions",
            "fileswarm.trackerJar");

    /** By its full path, since Windows would look in the working folder first. */
    private static String systemProgram(String name) {
        return Path.of(System.getenv().getOrDefault("SystemRoot", "C:\\Windows"), "System32", name)
                .toString();
    }

    @Override
    public List<String> shell(String command) {
        return List.of(systemProgram("cmd.exe"), "/d", "/s", "/c", '"' + command + '"');
    }

    /** {@code cmd.exe} cannot parse a command without running it. */
    @Override
    public List<String> syntaxCheck(String command) {
        return shell("exit 0");
    }

    @Override
    public List<String> lookup(String name) {
        return List.of(systemProgram("where.exe"), name);
    }

    @Override
    public List<String> withOpenFileLimit(String limit, List<String> program) {
        return program;
    }

    /** Repeats the last line of {@code launch.cmd}. A batch file cannot replace itself, so its process would not be the program's. */
    @Override
    public List<String> fileswarm(String launcher, List<String> arguments, Map<String, String> environment) {
        boolean isTracker = arguments.getFirst().equals("tracker");
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java.exe").toString()));
        for (String profile : isTracker
                ? List.of("common", "windows", "tracker")
                : List.of("common", "windows", "transfer", "serial-gc"))
            line.add("@" + Path.of(System.getProperty("fileswarm.jvmOptions"), profile + ".args"));
        for (String name : LAUNCHER_PROPERTIES) {
            if (System.getProperty(name) != null) line.add("-D" + name + "=" + System.getProperty(name));
        }
        line.addAll(WindowsArguments.split(environment.getOrDefault("FILESWARM_JAVA_OPTS", "")));
        line.addAll(List.of("-jar", System.getProperty(isTracker ? "fileswarm.trackerJar" : "java.class.path")));
        environment.put(WindowsArguments.VARIABLE, WindowsArguments.join(arguments));
        return line;
    }

    /** The JDK gives a child with redirected streams a hidden console of its own, so closing this one does not reach it. */
    @Override
    public List<String> detached(List<String> program) {
        return program;
    }

    @Override
    public Optional<List<String>> browser(String address, Map<String, String> environment) {
        return environment.containsKey("SSH_CONNECTION")
                ? Optional.empty()
                : Optional.of(List.of(systemProgram("rundll32.exe"), "url.dll,FileProtocolHandler", address));
    }

    @Override
    public Path nullDevice() {
        return Path.of("NUL");
    }
}
