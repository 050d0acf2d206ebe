package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands in a home that has joined no tracker. */
class FreshHomeTest {
    @TempDir
    Path folder;

    @Test
    void at_a_terminal_list_and_get_ask_for_the_join_link() throws IOException {
        try (FakeTracker tracker = FakeTracker.start();
                Socket noTracker = new Socket()) {
            holdDefaultPort(noTracker);

            var list = atTerminal("a", tracker.url() + "\nanna\n").run("list");
            var get = atTerminal("b", tracker.url() + "\nbob\n").run("get", "notes.txt");

            assertThat(list.err()).containsIgnoringCase("join link").doesNotContain("1 of 3");
            assertThat(list.status()).isZero();
            assertThat(get.err()).containsIgnoringCase("join link").doesNotContain("1 of 3");
            assertThat(tracker.peer("bob")).isNotNull();
        }
    }

    @Test
    void join_reads_the_link_from_stdin() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            var join =
                    new CommandLineRunner(folder).typing(tracker.url() + "\n").run("join", "-", "--name", "anna");

            assertThat(join.out()).contains("registered as anna");
        }
    }

    @Test
    void no_command_starts_an_agent_beside_the_system_service() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner fileswarm =
                    new CommandLineRunner(folder).with("FILESWARM_SERVICE", "fileswarm-agent.service");
            fileswarm.run("join", tracker.url(), "--name", "anna");

            assertThat(fileswarm.run("page", "--no-browser").err())
                    .contains("sudo systemctl start fileswarm-agent.service");
            assertThat(fileswarm.run("doctor").out())
                    .contains("the system service is not running")
                    .doesNotContain("No problems found");
            assertThat(fileswarm.agents()).isEmpty();
        }
    }

    private CommandLineRunner atTerminal(String name, String input) throws IOException {
        return new CommandLineRunner(Files.createDirectory(folder.resolve(name)))
                .onTerminal()
                .typing(input);
    }

    /** Bound but not listening: the default address refuses connections, and is certainly nobody else's. */
    private static void holdDefaultPort(Socket socket) throws IOException {
        try {
            socket.bind(new InetSocketAddress(TrackerAddress.DEFAULT.host(), TrackerAddress.DEFAULT_PORT));
        } catch (BindException e) {
            abort("the default port is in use");
        }
    }
}
