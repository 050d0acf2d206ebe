package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs commands as a user would, in one home: through the launcher, or in this JVM, which saves a JVM start for each command.
 * Both ways use real sockets and files. With {@code -Dfileswarm.processes=true}, every command goes through the launcher.
 */
final class Fileswarm {
    /** The longest wait for a command or for its effect. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    static final String JAVA_OPTIONS = "FILESWARM_JAVA_OPTS";

    static final Path CHECKOUT =
            Path.of(System.getProperty("fileswarm.launcher")).normalize().getParent();

    /** The checkout's launcher, or a package's. */
    static final Path LAUNCHER = prepared(Path.of(System.getProperty("fileswarm.executable")));

    /** The unpacked package that is under test instead of the checkout, if there is one. */
    static final Optional<Path> PACKAGE = Optional.of(LAUNCHER.getParent())
            .filter(folder -> !folder.equals(CHECKOUT))
            .map(Path::getParent);

    /** A test's tracker ends before the optimizing compiler pays off. The demo runs one with the launcher's options alone. */
    private static final String SHORT_LIVED_TRACKER = "-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining";

    private static volatile String agentOptions = System.getenv().getOrDefault(JAVA_OPTIONS, "");

    private final Path home;
    private final List<String> prefix;
    private final Map<String, String> environment;
    private final long limitSeconds;
    private final boolean isProcess;
    private final Consumer<Running> onStart;

    private Fileswarm(
            Path home,
            List<String> prefix,
            Map<String, String> environment,
            long limitSeconds,
            boolean isProcess,
            Consumer<Running> onStart) {
        this.home = home;
        this.prefix = prefix;
        this.environment = environment;
        this.limitSeconds = limitSeconds;
        this.isProcess = isProcess;
        this.onStart = onStart;
    }

    /** Unpacks the tracker, or trains the start-up caches as well, as the build says. */
    private static Path prepared(Path launcher) {
        String command = System.getProperty("fileswarm.preparation");
        try {
            ProcessBuilder builder = new ProcessBuilder(launcher.toString(), command).redirectErrorStream(true);
            builder.environment().remove(JAVA_OPTIONS); // the caches outlive the tests
            Process process = builder.start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) throw new AssertionError("fileswarm " + command + " failed: " + said);
            return launcher.normalize();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The JVM options for agents and their commands, for a test that starts the launcher itself. */
    static String agentOptions() {
        return agentOptions;
    }

    /** Sets the JVM options of all agents and commands that start from now on. */
    static void useAgentOptions(String options) {
        agentOptions = options;
    }

    /** Starts a process for each command. */
    static Fileswarm at(Path home) {
        return new Fileswarm(home, List.of(), Map.of(), TIMEOUT.toSeconds(), true, _ -> {});
    }

    /**
     * Runs the agent's commands, and a tracker with valid options, in this JVM. Log messages then go to the test's log, not
     * to the command's output.
     */
    static Fileswarm inProcess(Path home) {
        return at(home).inProcess();
    }

    /** The opposite of {@link #asProcess}. */
    Fileswarm inProcess() {
        return new Fileswarm(
                home, prefix, environment, limitSeconds, Boolean.getBoolean("fileswarm.processes"), onStart);
    }

    /** Prints to stdout what a person would see. Always runs in this JVM. */
    Fileswarm onTerminal() {
        return new Fileswarm(home, prefix, environment, limitSeconds, false, onStart).with(Programs.TERMINAL, "1");
    }

    /** For tests whose subject is the process: a kill, a signal, the launcher or the JVM's options. */
    Fileswarm asProcess() {
        return new Fileswarm(home, prefix, environment, limitSeconds, true, onStart);
    }

    /**
     * For a process that moves more than a few megabytes. The tests' options switch off the optimizing compiler, without
     * which a process encrypts only about 10 MB/s.
     */
    Fileswarm asOptimizedProcess() {
        return asProcess().with(JAVA_OPTIONS, agentOptions + " -XX:CompilationMode=default");
    }

    /** Reports each command that {@link #start} starts. */
    Fileswarm onStart(Consumer<Running> listener) {
        return new Fileswarm(home, prefix, environment, limitSeconds, isProcess, listener);
    }

    Fileswarm with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new Fileswarm(home, prefix, more, limitSeconds, isProcess, onStart);
    }

    /** Its trackers use that store, if there is one. The URI goes into the environment, since {@code --mongodb} takes no password. */
    Fileswarm on(Optional<GivenStore> store) {
        return store.map(given -> with("FILESWARM_MONGODB_URI", given.uri())).orElse(this);
    }

    /** Run by another program, such as one that changes the user. */
    Fileswarm through(String... program) {
        return new Fileswarm(home, List.of(program), environment, limitSeconds, true, onStart);
    }

    /** For commands that take long. */
    Fileswarm within(long seconds) {
        return new Fileswarm(home, prefix, environment, seconds, isProcess, onStart);
    }

    /** What a finished command left behind. */
    record Result(int status, String out, String err) {
        Result expect(int expected) {
            if (status != expected) {
                throw new AssertionError("exit status " + status + " instead of " + expected + "\n--- out\n" + out
                        + "\n--- err\n" + err);
            }
            return this;
        }
    }

    Result run(String... arguments) {
        return typing("", arguments);
    }

    /** Runs {@code inbox}, which prints each message once, until it has printed the text. Returns all that it has printed. */
    String awaitInbox(String text, String... options) {
        String[] command = Stream.concat(Stream.of("inbox"), Stream.of(options)).toArray(String[]::new);
        StringBuilder inbox = new StringBuilder();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(inbox.append(run(command).expect(0).out())).contains(text));
        return inbox.toString();
    }

    /** Waits until a search for the file's name finds {@code OWNER/NAME/PATH}. */
    void awaitSearchable(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        await("a search finds " + path)
                .atMost(TIMEOUT)
                .until(() -> run("search", name, "--paths").out().contains(path));
    }

    /** Runs a command that is given these lines on its standard input. */
    Result typing(String lines, String... arguments) {
        Process process = launch(false, arguments);
        CompletableFuture<String> out = readAll(process.getInputStream());
        CompletableFuture<String> err = readAll(process.getErrorStream());
        try (OutputStream in = process.getOutputStream()) {
            in.write(lines.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // it ended without reading them all
        }
        try {
            if (!process.waitFor(limitSeconds, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("not done after " + limitSeconds + " s: " + String.join(" ", arguments) + "\n"
                        + err.exceptionally(Throwable::toString)
                                .completeOnTimeout("", 10, TimeUnit.SECONDS)
                                .join());
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return new Result(process.exitValue(), out.join(), err.join());
    }

    private static CompletableFuture<String> readAll(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    /** Starts a command that runs until it is stopped. */
    Running start(String... arguments) {
        Running running = new Running(launch(true, arguments), String.join(" ", arguments));
        onStart.accept(running);
        return running;
    }

    private Process launch(boolean mergesErrors, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.add(LAUNCHER.toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(mergesErrors);
        builder.environment().put("FILESWARM_HOME", home.toString());
        builder.environment().put("FILESWARM_NO_BUILD", "1");
        builder.environment().put("NO_COLOR", "1");
        String program = arguments.length > 0 ? arguments[0] : "";
        if (program.equals("tracker")) {
            builder.environment().merge(JAVA_OPTIONS, SHORT_LIVED_TRACKER, (given, more) -> given + " " + more);
        } else if (!program.equals("store")) {
            builder.environment().put(JAVA_OPTIONS, agentOptions);
        }
        builder.environment().putAll(environment);
        if (!isProcess) return new InProcessCommand(List.of(arguments), builder.environment(), mergesErrors);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
