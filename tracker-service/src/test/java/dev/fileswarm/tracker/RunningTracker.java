package dev.fileswarm.tracker;

import dev.fileswarm.tracker.platform.Platform;
import dev.fileswarm.tracker.startup.cli.TrackerMain;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.aot.AotDetector;

/** A tracker as a process of its own, on free ports; its standard error goes to a file in {@code target/tracker-logs}. */
public final class RunningTracker implements AutoCloseable {
    private static final String READY = "fileswarm tracker listening on ";

    /** The process lives for seconds, most of which it spends loading classes. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-D" + Platform.PROPERTY + "=" + Platform.current(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTReplayTraining",
            "-Dspring.backgroundpreinitializer.ignore=true");

    private static final Path LOGS = Path.of("target", "tracker-logs");
    private static final long KILL_BOUND_SECONDS = 30;

    private final Process process;
    private final List<String> lines = new ArrayList<>();

    private RunningTracker(Process process) {
        this.process = process;
    }

    /** What it is started by, for tests in which it does not get far. */
    public static ProcessBuilder process(Path data, String... options) {
        List<String> command = new ArrayList<>(program());
        command.add("tracker");
        command.addAll(arguments(data, options));
        ProcessBuilder process = new ProcessBuilder(command);
        process.environment().remove(MongoUri.VARIABLE);
        process.environment().put("FILESWARM_NO_BUILD", "1");
        process.environment().put("FILESWARM_JAVA_OPTS", String.join(" ", JVM_OPTIONS));
        return process;
    }

    /** The arguments of the {@code tracker} command, with free ports. */
    public static List<String> arguments(Path data, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("--port", "0", "--management-port", "0", "--data", data.toString()));
        arguments.addAll(List.of(options));
        return arguments;
    }

    /** These classes, or the unpacked package of {@code -Dtest.package=FOLDER}, whose start-up cache saves most of a start. */
    private static List<String> program() {
        String top = System.getProperty("test.package");
        if (top != null) return List.of(top + "/bin/fileswarm");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of(
                "-XX:MetaspaceSize=256m",
                "-XX:-BytecodeVerificationRemote",
                "-D" + AotDetector.AOT_ENABLED + "=" + AotDetector.useGeneratedArtifacts(),
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                TrackerMain.class.getName()));
        return command;
    }

    /** Returns once it listens. */
    public static RunningTracker start(Path data, String... options) {
        return start(process(data, options));
    }

    /** Starts on a database. Its URI goes into the environment, since {@code --mongodb} takes no password. */
    public static RunningTracker startOn(String uri, Path data, String... options) {
        ProcessBuilder process = process(data, options);
        process.environment().put(MongoUri.VARIABLE, uri);
        return start(process);
    }

    /** Starts in that working folder, and can write no file beyond that many KiB, as if its disk were full. */
    public static RunningTracker startConfined(Path workingFolder, int kib, Path data, String... options) {
        ProcessBuilder process = process(data, options).directory(workingFolder.toFile());
        process.command().addAll(0, List.of("bash", "-c", "ulimit -f " + kib + "; exec \"$@\"", "bash"));
        return start(process);
    }

    public long pid() {
        return process.pid();
    }

    /** Waits until it has ended by itself. @return its exit status */
    public int awaitEnd() throws InterruptedException {
        if (!process.waitFor(KILL_BOUND_SECONDS, TimeUnit.SECONDS))
            throw new IllegalStateException("the tracker goes on");
        return process.exitValue();
    }

    public static RunningTracker start(ProcessBuilder process) {
        try {
            Path log = Files.createTempFile(Files.createDirectories(LOGS), "tracker-", ".log");
            RunningTracker tracker =
                    new RunningTracker(process.redirectError(log.toFile()).start());
            tracker.awaitReady(log);
            return tracker;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitReady(Path log) throws IOException {
        BufferedReader out = process.inputReader();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            lines.add(line);
            if (line.startsWith(READY)) return;
        }
        throw new IOException("the tracker ended: " + lines + "\n" + Files.readString(log));
    }

    /** What it printed up to the line that says that it listens. */
    public List<String> lines() {
        return lines;
    }

    public URI url() {
        return URI.create(lines.getLast().substring(READY.length()));
    }

    public Api api() {
        return new Api(url());
    }

    /** {@code kill -15}; returns when it has ended. */
    public void stop() throws InterruptedException {
        process.destroy();
        awaitEnd();
    }

    /** {@code kill -9} */
    public void kill() {
        process.destroyForcibly();
        try {
            if (!process.waitFor(KILL_BOUND_SECONDS, TimeUnit.SECONDS))
                throw new IllegalStateException("the tracker does not end");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
