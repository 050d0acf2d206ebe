package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.home.HomeOwner;
import dev.fileswarm.agent.cli.output.ErrorLines;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.process.Processes;
import dev.fileswarm.agent.platform.process.Programs;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts the agent of a home as a process of its own. */
public final class BackgroundAgent {
    /** On a busy machine it takes long; whoever gives up early says that it failed, and then it runs. */
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(3);

    private static final long TELL_AFTER_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long POLL_MILLIS = 25;

    /** Two threads of a shell may need the agent at the same moment; a home's lock is held while one waits for its start. */
    private static final Map<Path, ReentrantLock> STARTING = new ConcurrentHashMap<>();

    /** What the launcher gives to Java. */
    private static final String JAVA_OPTIONS = "FILESWARM_JAVA_OPTS";

    /** Its log is no terminal: transfers with what carried them belong there. */
    private static final String LOG_MORE = "-Dfileswarm.log.level=INFO";

    /** Process numbers of the agents that this process has started: one identity's command may start another's. */
    private static final Set<Long> STARTED = ConcurrentHashMap.newKeySet();

    private static final String PATH_VARIABLES =
            "(FILESWARM|AWS|HF)_(.*_)?(FILE|HOME|BUNDLE)|FILESWARM_CACHE_DIR|HF_TOKEN_PATH|JAVA_HOME|SSL_CERT_FILE|TMPDIR";

    private BackgroundAgent() {}

    /** The running agent, or one started now, which is told. @param limits of one that is started */
    static AgentService runningOrStarted(Invocation invocation, LimitOptions limits)
            throws IOException, InterruptedException {
        ReentrantLock starting = STARTING.computeIfAbsent(invocation.home().folder(), _ -> new ReentrantLock());
        starting.lockInterruptibly();
        try {

            Optional<AgentService> running = invocation.agent().running();
            if (running.isPresent()) return running.get();
            SharedHome.refuse(invocation.home());
            invocation.requireOwnProcess();
            if (invocation.isJob()) throw new InterruptedException(); // only a signal ends the agent of a job
            String name = invocation.config().name().orElseThrow(() -> FirstSteps.noName(invocation));
            SignedOut.refuse(invocation);
            Optional<String> service = service(invocation);
            if (service.isPresent()) {
                throw new CommandFailure(
                        ErrorCode.SERVICE_NOT_RUNNING,
                        "the system service is not running",
                        "sudo systemctl start " + service.get());
            }
            if (!Files.exists(invocation.home().file(HomeFile.CLUSTER))) requireTracker(invocation);
            invocation.startedAgent();
            return start(invocation, arguments(invocation, name, limits), process -> STARTED.add(process.pid()));
        } finally {
            starting.unlock();
        }
    }

    /** A new agent would wait for its tracker, and the command with it. */
    private static void requireTracker(Invocation invocation) {
        try {
            invocation.tracker().info();
        } catch (TrackerException e) {
            if (e.isPassing())
                throw notStarted(e.getMessage(), "check that the tracker is running and that its address is correct");
        }
    }

    static boolean isStartedHere(LocalApiAddress address) {
        return STARTED.contains(address.pid());
    }

    /** Whether a command of this user started the agent. A terminal, a container or a service manager owns any other. */
    static boolean isStartedByCommand(LocalApiAddress address, Home home) {
        return isStartedHere(address)
                || Processes.current().isOwnWithOutput(address.pid(), home.file(HomeFile.AGENT_LOG));
    }

    /** Whether a call failed because its agent has exited. */
    public static boolean hasEnded(IOException failure) {
        return failure instanceof AgentEndedException || failure instanceof ConnectException;
    }

    /** Starts one that serves as soon as this process's own has ended, and does not wait for it. */
    static void startToFollow(Invocation invocation, PeerName self, LimitOptions limits) throws IOException {
        if (service(invocation).isPresent()) return;
        launch(invocation, arguments(invocation, self.value(), limits));
        tellStarted(invocation, self.value());
    }

    /** The systemd unit that owns this home's agent, which no command may then start by itself. */
    public static Optional<String> service(Invocation invocation) {
        return Optional.ofNullable(invocation.surroundings().environment().get("FILESWARM_SERVICE"))
                .filter(unit -> !unit.isEmpty());
    }

    private static void tellStarted(Invocation invocation, String name) {
        invocation
                .output()
                .note(Advice.of("started the agent of " + name + " in the background; stop it with \"")
                        .command("stop")
                        .and("\""));
    }

    private static Process launch(Invocation invocation, List<String> arguments) throws IOException {
        Home home = invocation.home();
        HomeOwner.refuseAgentAsRoot(home, invocation.surroundings().environment());
        PrivateFiles.createFolder(home.file(HomeFile.LOGS));
        // ProcessBuilder would report an unwritable log as a program that cannot be run.
        Files.write(home.file(HomeFile.AGENT_LOG), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        ProcessBuilder builder = new ProcessBuilder();
        builder.environment().putAll(invocation.surroundings().environment());
        builder.environment()
                .merge(JAVA_OPTIONS, LOG_MORE, (given, more) -> more + " " + given); // what was given counts
        builder.environment().replaceAll((name, value) -> forAnyFolder(name, value, invocation.surroundings()));
        builder.environment().remove(WriterKey.VARIABLE); // hooks would inherit it
        builder.command(commandLine(invocation, arguments, builder.environment()));
        builder.directory(home.folder().toFile()); // or it would hold the one where the command was given
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.file(HomeFile.AGENT_LOG).toFile()))
                .redirectInput(Programs.current().nullDevice().toFile())
                .start();
    }

    /** Makes a path in a variable absolute, since the agent and its hooks work in other folders. */
    static String forAnyFolder(String name, String value, Surroundings surroundings) {
        boolean isRelative = !value.isEmpty() && !PathNames.current().isAbsolute(value) && !value.startsWith("~");
        return isRelative && name.matches(PATH_VARIABLES)
                ? surroundings.resolve(Path.of(value)).toString()
                : value;
    }

    /** @param arguments {@code peer NAME} and its options */
    static AgentService start(Invocation invocation, List<String> arguments, Consumer<Process> started)
            throws IOException, InterruptedException {
        Home home = invocation.home();
        Path log = home.file(HomeFile.AGENT_LOG);
        long loggedBytes = Files.exists(log) ? Files.size(log) : 0;
        Process process = launch(invocation, arguments);
        started.accept(process);
        long startNanos = System.nanoTime();
        boolean isOthers = false;
        boolean isTold = false;
        while (true) {
            if (SignedOut.is(invocation)) { // since it was started, or it would not have been
                process.destroy();
                SignedOut.refuse(invocation);
            }
            boolean alive = isOthers || process.isAlive();
            Optional<LocalApiAddress> address = invocation.agent().address();
            if (address.isPresent()) {
                tellStarted(invocation, arguments.get(1));
                return new LocalApiClient(address.get()).agent();
            }
            if (!alive && HomeLock.isHeld(home.folder()))
                isOthers = true; // another command was quicker: its agent serves
            else if (!alive) throw notStarted(loggedBytes, log);
            if (isOthers) SharedHome.refuse(home);
            long takenNanos = System.nanoTime() - startNanos;
            if (takenNanos > START_LIMIT_NANOS) {
                process.destroy();
                throw notStarted("it did not respond in time and was stopped", "see " + log);
            }
            if (takenNanos > TELL_AFTER_NANOS && !isTold) {
                isTold = true;
                invocation.output().note("still waiting for the agent to start");
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                process.destroy(); // nobody waits for it, and nobody would end it
                throw e;
            }
        }
    }

    /** The agent must outlive the command and its terminal. */
    private static List<String> commandLine(
            Invocation invocation, List<String> arguments, Map<String, String> environment) {
        List<String> line = new ArrayList<>();
        String launcher = System.getProperty("fileswarm.launcher");
        if (launcher != null) {
            line.addAll(Programs.current().fileswarm(launcher, arguments, environment));
        } else {
            line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            Class<?> main = invocation.surroundings().program().mainClass();
            line.addAll(List.of(LOG_MORE, "-cp", absoluteClassPath(), main.getName()));
            line.addAll(arguments);
        }
        return Programs.current().detached(line);
    }

    private static List<String> arguments(Invocation invocation, String name, LimitOptions limits) {
        List<String> line = new ArrayList<>(List.of("peer", name));
        line.addAll(invocation.home().words());
        line.addAll(limits.words());
        String tracker = invocation.options().tracker;
        if (tracker != null) line.addAll(List.of("--tracker", tracker));
        return line;
    }

    private static String absoluteClassPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static CommandFailure notStarted(String why, String whatToTry) {
        return new CommandFailure(ErrorCode.AGENT_NOT_STARTED, "cannot start the agent", why, whatToTry);
    }

    /** Says what it said last itself, and not an earlier one. @param loggedBytes how long the log was before it started */
    static CommandFailure notStarted(long loggedBytes, Path log) throws IOException {
        List<String> lines;
        try (InputStream in = Files.newInputStream(log)) {
            if (loggedBytes <= Files.size(log)) in.skipNBytes(loggedBytes); // else it has begun anew
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        }
        return ErrorLines.lastIn(lines)
                .map(error -> notStarted(
                        error.why() == null ? error.what() : error.what() + ": " + error.why(),
                        Objects.requireNonNullElse(error.whatToTry(), "see " + log)))
                .orElseGet(() -> notStarted(
                        lines.isEmpty() ? "it exited without an error message" : lines.getLast(), "see " + log));
    }
}
