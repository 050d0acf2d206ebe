package dev.fileswarm.agent.cli.command.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code join LINK COMMAND...} at an open tracker, from a home that has no name yet. */
class JoinThenTest {
    @TempDir
    Path folder;

    FakeTracker tracker;
    CommandLineRunner ben;

    @BeforeEach
    void setUp() throws IOException {
        tracker = FakeTracker.start();
        ben = new CommandLineRunner(Files.createDirectory(folder.resolve("ben")));
    }

    @AfterEach
    void tearDown() {
        tracker.close();
    }

    @Test
    void a_file_that_is_sent_to_standard_output_is_all_there_is() throws Exception {
        String text = "a line of a log\n".repeat(20);
        Path file = Files.writeString(folder.resolve("a.log"), text);
        CommandLineRunner anna = new CommandLineRunner(Files.createDirectory(folder.resolve("anna")));
        assertThat(anna.run("join", tracker.url(), "--name", "anna").status()).isZero();
        Thread peer = Thread.ofVirtual().start(() -> anna.run("peer", "--bind", "127.0.0.1"));
        try {
            await().until(() -> anna.run("status").out().contains("connected"));
            assertThat(anna.run("offer", file.toString()).status()).isZero();

            var ran = ben.run("join", tracker.url(), "get", "a.log", "-o", "-");

            assertThat(ran.status()).as(ran.err()).isZero();
            assertThat(ran.out()).isEqualTo(text);
            assertThat(ran.err()).contains("joined the tracker at", "registered as", "key fingerprint");
        } finally {
            anna.run("stop");
            peer.join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"join LINK paths --json", "join LINK --json paths", "--json join LINK paths"})
    void json_is_asked_for_of_both_wherever_it_stands(String line) {
        var ran = run(line);

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out().lines())
                .satisfiesExactly(
                        joined -> assertThat(joined).startsWith("{\"type\":\"joined\""),
                        result -> assertThat(result).startsWith("{\"type\":\"result\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"join LINK paths --home hers --as anna", "--home=hers join LINK paths --as=anna"})
    void the_home_is_that_of_both_wherever_it_is_named(String line) {
        var ran = run(line);

        Path home = folder.resolve("ben/hers/as/anna");
        assertThat(ran.out()).contains(home.resolve("config.toml").toString());
        assertThat(home.resolve("config.toml")).content().contains("name = ", tracker.url());
        assertThat(ben.home()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"message nobody --json is no option here", "who -- --json"})
    void what_is_no_option_of_the_second_is_none_of_the_first(String command) {
        assertThat(run("join LINK " + command).err()).contains("fileswarm: joined the tracker at ");
    }

    @Test
    void the_second_may_ask_another_tracker() throws IOException {
        try (FakeTracker other = FakeTracker.start()) {
            var ran = run("join LINK who --tracker " + other.url());

            assertThat(ran.status()).as(ran.err()).isZero();
            assertThat(ben.home().resolve("config.toml")).content().contains(tracker.url());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"offer x --name alice", "get", "lits", "list --home a --home b"})
    void nothing_is_joined_where_the_second_is_wrong(String command) {
        var ran = run("join LINK " + command);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
        assertThat(tracker.requests()).isEmpty();
        assertThat(ben.home()).doesNotExist();
    }

    private CommandLineRunner.Ran run(String line) {
        return ben.run(line.replace("LINK", tracker.url()).split(" "));
    }
}
