package dev.fileswarm.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that run before their tracker is ready. */
@Tag("slow")
@Tag("commands")
class StartingTrackerTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"option", "variable", "variable and name", "join"})
    void a_new_agent_waits(String way) throws Exception {
        try (FakeTracker tracker = FakeTracker.start()) {
            tracker.away(true);
            CommandLineRunner anna = new CommandLineRunner(folder)
                    .with("FILESWARM_TRACKER", tracker.url())
                    .with("FILESWARM_JOIN_LINK", way.startsWith("variable") ? tracker.url() : "");
            if (way.endsWith("name"))
                Files.writeString(Files.createDirectories(anna.home()).resolve("config.toml"), "name = 'anna'\n");
            String line = (way.equals("join") ? "join " + tracker.url() + " --name anna " : "")
                    + "peer anna --bind 127.0.0.1";
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            Thread agent =
                    Thread.startVirtualThread(() -> Main.run(anna.surroundings(said, said), List.of(line.split(" "))));
            try {
                awaitText(said, "waiting for the tracker", agent);
                tracker.away(false);
                awaitText(said, "anna is online", agent);
                if (!way.equals("option")) awaitText(said, "joined the tracker", agent);
            } finally {
                anna.run("stop");
                agent.interrupt();
                agent.join();
            }
        }
    }

    @Test
    void a_command_does_not_wait_through_a_background_agent() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            tracker.away(true);
            CommandLineRunner anna = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            Files.writeString(Files.createDirectories(anna.home()).resolve("config.toml"), "name = 'anna'\n");
            Files.writeString(folder.resolve("notes"), "text");

            assertThat(anna.run("push", "notes").err())
                    .contains("cannot start the agent")
                    .doesNotContain("still waiting");
        }
    }

    @Test
    void admin_reads_its_token_from_standard_input() {
        assertThat(new CommandLineRunner(folder)
                        .typing("two words")
                        .run("admin", "members", "--token-file", "-")
                        .err())
                .contains("standard input does not hold an operator token");
    }

    @Test
    void the_advice_of_admin_keeps_its_options() {
        assertThat(new CommandLineRunner(folder)
                        .run("admin", "revoke", "typo", "--data", "my data")
                        .err())
                .contains("fileswarm admin --data 'my data' invitations");
        assertThat(new CommandLineRunner(folder)
                        .run("admin", "--data", "my data", "invitations")
                        .err())
                .contains("my data/operator-token");
    }

    @Test
    void admin_says_that_the_tracker_is_starting() throws IOException {
        CommandLineRunner operator = new CommandLineRunner(folder);
        Path data = Files.createDirectory(folder.resolve("data"));
        assertThat(operator.run("admin", "invite", "--data", "data").err()).contains("still starting");

        Files.writeString(data.resolve("operator-token"), "token");
        assertThat(operator.run("admin", "invite", "--data", "data").err()).contains("still starting");

        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            Files.writeString(data.resolve("addresses"), "http://127.0.0.1:" + notListening.getLocalPort());
            assertThat(operator.run("admin", "invite", "--data", "data").err())
                    .contains("still starting")
                    .doesNotContain("join");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x/tracker", "x"})
    void admin_finds_the_tracker_in_the_home_that_it_is_given(String place) throws IOException {
        Path data = Files.createDirectories(folder.resolve(place));
        Files.writeString(data.resolve("operator-token"), "token");

        assertThat(new CommandLineRunner(folder)
                        .run("--home", "x", "admin", "members")
                        .err())
                .contains("the tracker of " + data + " is still starting");
    }

    private static void awaitText(ByteArrayOutputStream said, String text, Thread agent) {
        await().until(() -> !agent.isAlive() || said.toString(UTF_8).contains(text));
        assertThat(said.toString(UTF_8)).contains(text);
    }
}
