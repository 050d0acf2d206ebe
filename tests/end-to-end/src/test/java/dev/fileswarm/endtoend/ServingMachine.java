package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A machine that runs a model server on {@code anna/model}. The kernel, not Fileswarm, tells which weights are loaded. */
final class ServingMachine {
    /** The command that has {@code --run}. */
    enum Supervisor {
        SUBSCRIBE,
        ATTACH
    }

    private static final int LOG_TAIL_BYTES = 4000;

    private final String name;
    private final Supervisor kind;
    private final int port = FixedPorts.next();
    private final Path folder;
    private final Path log;
    private final Pattern mappedWeights;
    private final Fileswarm launcher;
    private final List<String> arguments = new ArrayList<>();
    private Running supervisor;

    ServingMachine(Network network, String name, ModelServer server, Supervisor kind) throws IOException {
        this.name = name;
        this.kind = kind;
        folder = network.folder(name + "-files").toRealPath();
        log = Files.createFile(folder.resolve("log"));
        String model = folder.resolve("model").toString();
        mappedWeights = Pattern.compile(Pattern.quote(model) + "/versions/v(\\d+)/model\\.");
        Fileswarm home = network.home(name);
        if (kind == Supervisor.ATTACH) {
            network.peer(name);
            home.run("subscribe", "anna/model", "--into", model, "--attachable").expect(0);
            arguments.addAll(List.of("attach", model, "--link=" + folder.resolve("current")));
        } else {
            home.run("register", name).expect(0);
            arguments.addAll(List.of("subscribe", "anna/model", "--into=" + model));
        }
        Path check = Files.writeString(folder.resolve("ask-model"), ServingGuide.checkScript(port));
        arguments.addAll(List.of(
                "--run=" + server.command(port),
                "--check=sh '" + check + "'",
                "--hook-timeout=" + server.startTimeout.toSeconds() + "s",
                "--stop-timeout=2s"));
        if (server.hasStartupCheck()) arguments.add("--startup-check=" + ServingGuide.startupCheck(port));
        // A flood of output must not fill this JVM's heap.
        launcher = server.agentIn(home).through("sh", "-c", "exec \"$@\" >>\"$0\" 2>&1", log.toString());
        supervisor = launch();
    }

    private Running launch() {
        return launcher.start(arguments.toArray(String[]::new));
    }

    String name() {
        return name;
    }

    int port() {
        return port;
    }

    boolean hasStarted() throws IOException {
        return logTail().contains(kind == Supervisor.ATTACH ? "waiting for " : "on TCP port ");
    }

    /** Kills only the supervisor, and starts the next one at once, as a service manager would. */
    void killAndRestartSupervisor() {
        supervisor.handle().destroyForcibly();
        supervisor.awaitExit();
        supervisor = launch();
    }

    void stopSupervisor() {
        supervisor.stop();
    }

    /** Returns the processes that have this machine's weights in memory, including orphans. */
    List<ProcessHandle> servers() {
        return ProcessHandle.allProcesses()
                .filter(this::worksInFolder)
                .filter(process -> loadedVersions(process).findAny().isPresent())
                .toList();
    }

    void crash(int version) {
        servers().stream()
                .filter(process -> loadedVersions(process).anyMatch(loaded -> loaded == version))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Keeps a stand-in that starts from listening, until {@link #releaseStart}. Real servers are slow enough by themselves. */
    void holdStart() throws IOException {
        Files.createFile(folder.resolve("hold"));
    }

    void releaseStart() throws IOException {
        Files.delete(folder.resolve("hold"));
    }

    /** A frozen server accepts connections, but reacts neither to them nor to SIGTERM. */
    void freezeServer() throws IOException, InterruptedException {
        for (ProcessHandle server : servers()) {
            assertThat(new ProcessBuilder("kill", "-STOP", String.valueOf(server.pid()))
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    void assertAnswersFrom(int version) throws IOException, InterruptedException {
        ServingGuide.ask(port);
        assertThat(servers().stream().flatMap(this::loadedVersions))
                .as("the versions in %s's memory", name)
                .containsOnly(version);
        // The stand-in leaves this file in its working folder, which depends on the supervisor.
        assertThat(folder.resolve("overlap")).doesNotExist();
        assertThat(folder.resolve("model/overlap")).doesNotExist();
    }

    String logTail() throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_TAIL_BYTES));
            return new String(in.readNBytes(LOG_TAIL_BYTES), UTF_8);
        }
    }

    private boolean worksInFolder(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(folder);
        } catch (IOException e) {
            return false; // The process has ended, or is another user's.
        }
    }

    private Stream<Integer> loadedVersions(ProcessHandle process) {
        try {
            String maps = Files.readString(Path.of("/proc/" + process.pid() + "/maps"));
            return mappedWeights.matcher(maps).results().map(match -> Integer.valueOf(match.group(1)));
        } catch (IOException e) {
            return Stream.empty(); // The process has ended.
        }
    }
}
