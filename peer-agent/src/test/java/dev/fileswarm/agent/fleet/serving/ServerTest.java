package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.fleet.hook.ActivatedVersion;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.libc.NativePipe;
import dev.fileswarm.agent.platform.process.ProcessTree;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.protocol.name.Reference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("servers")
@Timeout(60)
class ServerTest {
    /**
     * Takes an address and socket options. It closes each connection first, which leaves TIME_WAIT on its side. Its port is below the
     * ephemeral range, so no other test gets it after a stop.
     */
    private static final String LISTENER = """
            import contextlib, os, random, socket, sys
            listener = socket.socket(socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET)
            for option in sys.argv[2:]:
                listener.setsockopt(socket.SOL_SOCKET, getattr(socket, option), 1)
            for port in random.sample(range(12000, 18000), 100):
                with contextlib.suppress(OSError):
                    listener.bind((sys.argv[1], port))
                    break
            else:
                sys.exit("cannot bind a port")
            listener.listen()
            os.symlink(str(listener.getsockname()[1]), "ready")
            while True:
                with listener.accept()[0] as client:
                    if client.recv(4096) == b"crash":
                        sys.exit(1)
                    client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n")
            """;

    /** After SIGTERM it works on for a moment, and notes whether it and its worker were left alone. It leaves the worker behind. */
    private static final String DRAINER = """
            import os, signal
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
            if os.fork() == 0:
                os.symlink("0", "ready")
                signal.sigwait([signal.SIGTERM])
                print("worker", file=open("events", "a"), flush=True)
            else:
                signal.sigwait([signal.SIGTERM])
                again = signal.sigtimedwait([signal.SIGTERM], 0.3)
                print("." * int(os.getenv("LOG_BYTES", "0")), flush=True)
                print("hurried" if again else "drained", file=open("events", "a"), flush=True)
            """;

    @TempDir
    Path folder;

    private Server server;

    @AfterEach
    void stop() throws InterruptedException {
        if (server != null) server.close();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, '', true", "::1, '', true", "127.0.0.1, SO_REUSEADDR, false", "::1, SO_REUSEPORT, false"})
    @Needs(Ability.PROCESS_DETAILS)
    void former_connections_keep_a_port_busy_only_without_a_reuse_option(String host, String option, boolean isBusy)
            throws Exception {
        int port = listen(host + " " + option);
        send(host, port, "hello");

        server.stop();

        assertThat(server.busyPort().orElse(0)).isEqualTo(isBusy ? port : 0);
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void the_next_supervisor_knows_the_port_of_a_server_that_crashed() throws Exception {
        int port = listen("127.0.0.1");
        server.notePorts();
        send("127.0.0.1", port, "crash");
        assertThat(server.awaitExit(Duration.ofSeconds(30))).isPresent();
        server.close();

        open("true");

        assertThat(server.busyPort()).hasValue(port);
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void a_port_is_busy_until_another_program_releases_it() throws Exception {
        int port = listen("127.0.0.1 SO_REUSEADDR");
        server.stop();

        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(server.busyPort()).hasValue(port);
        }
        // A process that another test is starting holds a copy of the socket for a moment.
        await().until(() -> server.busyPort().isEmpty());
    }

    @Test
    void a_check_finds_localhost_on_ipv6_and_does_not_keep_the_port_busy() throws Exception {
        Probe probe = new Probe(new HealthCheck("http://localhost:" + listen("::1"), 30));

        assertThat(probe.run(version())).isEmpty();
        server.stop();

        assertThat(server.busyPort()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec python3 drainer.py", "cd . && python3 drainer.py; exit", "flock lock ./wrapper"})
    void a_worker_gets_sigterm_only_after_its_parent_has_drained(String command) throws Exception {
        writeDrainer();
        open(command);
        server.start(version());
        awaitReady();

        server.stop();

        assertThat(folder.resolve("events")).hasContent("drained\nworker");
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void a_pipeline_is_stopped_from_its_first_stage() throws Exception {
        a_worker_gets_sigterm_only_after_its_parent_has_drained("./wrapper | cat | cat");
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void the_watchdog_stops_a_server_in_the_same_order_and_reads_its_output() throws Exception {
        writeDrainer();

        stopByWatchdog("LOG_BYTES=1000000 ./wrapper | cat", Duration.ofSeconds(30));

        assertThat(folder.resolve("events")).hasContent("drained\nworker");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bash -c \"trap 'sleep 0.1; kill \\$!' TERM; python3 drainer.py & wait; wait\"",
                "trap 'sleep 0.1; kill $!' TERM; python3 drainer.py & wait",
                "trap 'sleep 0.1; kill $!; wait' TERM; python3 drainer.py & sleep 600"
            })
    @Needs(Ability.PROCESS_DETAILS)
    void a_server_gets_one_sigterm_though_its_script_forwards_it(String command) throws Exception {
        a_worker_gets_sigterm_only_after_its_parent_has_drained(command);
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void the_watchdog_does_not_double_a_forwarded_sigterm() throws Exception {
        writeDrainer();

        stopByWatchdog("trap 'sleep 0.1; kill $!; wait' TERM; python3 drainer.py & wait", Duration.ofSeconds(30));

        assertThat(folder.resolve("events")).hasContent("drained\nworker");
    }

    @Test
    void the_watchdog_needs_neither_setsid_nor_proc() throws Exception {
        writeDrainer();
        Process shell = version().shell("./wrapper >/dev/null; exit").start();
        awaitReady();
        List<ProcessHandle> started = shell.descendants().toList();
        try (NativePipe output = new NativePipe()) {
            ProcessBuilder builder = Watchdog.of(shell, output, output, Duration.ofSeconds(30));
            builder.environment().compute("SCRIPT", (_, script) -> script.replace("/proc/", "/no-proc/"));

            builder.redirectInput(Path.of("/dev/null").toFile()).start().waitFor();

            assertThat(folder.resolve("events")).hasContent("drained\nworker");
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void the_watchdog_kills_what_ignores_sigterm() throws Exception {
        stopByWatchdog("trap '' TERM; ln -s 0 ready; sleep 600; exit", Duration.ZERO);
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void the_watchdog_kills_an_orphan_that_ignores_sigterm() throws Exception {
        stopByWatchdog("trap '' TERM; (sleep 600 &); ln -s 0 ready; sleep 600", Duration.ZERO);
    }

    private void stopByWatchdog(String command, Duration stopTimeout) throws Exception {
        ProcessTree tree = new ProcessTree();
        try {
            Process watchdog;
            try (NativePipe output = new NativePipe()) {
                Process shell = tree.start(version().shell(command).redirectOutput(output.writeEnd()));
                watchdog = Watchdog.of(shell, output, output, stopTimeout).start();
                awaitReady();
            }
            watchdog.getOutputStream().close();
            watchdog.waitFor();
            while (!tree.findMembers().isEmpty()) Thread.sleep(10);
        } finally {
            tree.terminate(Duration.ZERO);
        }
    }

    /** The wrapper outlives SIGTERM, and does not pass it on. */
    private void writeDrainer() throws Exception {
        Files.writeString(folder.resolve("drainer.py"), DRAINER);
        Path wrapper =
                Files.writeString(folder.resolve("wrapper"), "#!/bin/bash\ntrap : TERM\npython3 drainer.py\nexit\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    }

    private int listen(String arguments) throws Exception {
        Files.writeString(folder.resolve("listener.py"), LISTENER);
        open("python3 listener.py " + arguments);
        server.start(version());
        return awaitReady();
    }

    private void open(String command) throws Exception {
        server = new Server(new ServerCommand(command, 0, 30_000, true), folder.resolve("state"));
    }

    /** Returns the number that the server has announced. */
    private int awaitReady() throws Exception {
        Path ready = folder.resolve("ready");
        while (!Files.isSymbolicLink(ready)) Thread.sleep(10);
        return Integer.parseInt(Files.readSymbolicLink(ready).toString());
    }

    private static void send(String host, int port, String request) throws Exception {
        try (Socket client = new Socket(InetAddress.ofLiteral(host), port)) {
            client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            client.getInputStream().readAllBytes();
        }
    }

    private ActivatedVersion version() {
        return new ActivatedVersion(Reference.parse("anna/app"), folder.resolve("current"), folder, 1, null);
    }
}
