package dev.fileswarm.agent.fleet.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.fleet.hook.LinkedVersion;
import dev.fileswarm.agent.service.ServerCommand;
import dev.fileswarm.protocol.name.Reference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Timeout(60)
class ServerTest {
    /** Takes an address and socket options. It closes each connection first, which leaves TIME_WAIT on its side. */
    private static final String LISTENER = """
            import os, socket, sys
            listener = socket.socket(socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET)
            for option in sys.argv[2:]:
                listener.setsockopt(socket.SOL_SOCKET, getattr(socket, option), 1)
            listener.bind((sys.argv[1], 0))
            listener.listen()
            os.symlink(str(listener.getsockname()[1]), "ready")
            while True:
                with listener.accept()[0] as client:
                    if client.recv(4096) == b"crash":
                        sys.exit(1)
                    client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n")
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
    void former_connections_keep_a_port_busy_only_without_a_reuse_option(String host, String option, boolean isBusy)
            throws Exception {
        int port = listen(host + " " + option);
        send(host, port, "hello");

        server.stop();

        assertThat(server.busyPort().orElse(0)).isEqualTo(isBusy ? port : 0);
    }

    @Test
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
    void a_port_is_busy_until_another_program_releases_it() throws Exception {
        int port = listen("127.0.0.1 SO_REUSEADDR");
        server.stop();

        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(server.busyPort()).hasValue(port);
        }
        assertThat(server.busyPort()).isEmpty();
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

    private LinkedVersion version() {
        return new LinkedVersion(Reference.parse("anna/app"), folder.resolve("current"), folder, 1, null);
    }
}
