package dev.fileswarm.agent.cli.command.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands between people, asked of agents that run, named after the words of older programs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PeopleCommandsTest {
    private final List<Thread> agents = new ArrayList<>();
    private FakeTracker tracker;
    private CommandLineRunner anna;
    private CommandLineRunner bob;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        tracker = FakeTracker.start();
        tracker.addPeer("carol", null, false);
        anna = agent(folder.resolve("anna"), "anna");
        bob = agent(folder.resolve("bob"), "bob");
    }

    @AfterAll
    void stop() throws InterruptedException {
        anna.run("stop");
        bob.run("stop");
        for (Thread agent : agents) agent.join();
        tracker.close();
    }

    @Test
    void message_USER_TEXT_needs_no_quotes_and_takes_dashes() throws Exception {
        CommandLineRunner.Ran sent = anna.run("message", "bob", "no", "--quotes", "-q", "needed");
        assertThat(sent.err()).isEmpty();
        assertThat(sent.out()).isEqualTo("sent to bob\n");
        assertThat(AgentHomes.awaitInbox(bob, "anna: ")).endsWith("anna: no --quotes -q needed");
    }

    @Test
    void message_USER_TEXT_is_refused_for_somebody_unknown_for_yourself_and_without_text() {
        fails(anna.run("message", "nobody", "hello"), 3, "unknown-peer");
        fails(anna.run("--json", "message", "nobody", "hello"), 3, "\"code\":\"unknown-peer\"");
        fails(anna.run("message", "anna", "hello"), 2, "yourself");
        fails(anna.run("message", "bob", " "), 2, "is empty");
        fails(anna.run("message", "bob"), 2, "TEXT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--quiet", "--follow"})
    void what_could_not_be_shown_is_not_read_yet(String option) throws Exception {
        bob.run("message", "anna", "not", "lost");
        while (anna.runOntoFullDisk("inbox", option).status() == 0) Thread.sleep(20); // it is on its way

        assertThat(AgentHomes.awaitInbox(anna, "not lost")).contains("bob: not lost");
    }

    @Test
    void message_USER_TEXT_is_kept_for_somebody_offline() {
        assertThat(anna.run("message", "carol", "for", "later").status()).isZero();
        assertThat(tracker.people.waiting("carol")).isEqualTo(1);
    }

    @Test
    void a_message_says_that_the_recipient_is_offline() {
        tracker.addPeer("erik", null, false);

        assertThat(annaAgain().onTerminal().run("message", "erik", "hi").out()).contains("offline");
        assertThat(annaAgain().onTerminal().run("message", "bob", "there?").out())
                .isEqualTo("sent to bob\n");
        assertThat(anna.run("message", "erik", "hi").out()).startsWith("sent to erik, who is offline");
        AgentHomes.awaitInbox(bob, "there?");
    }

    @Test
    void a_lone_dash_sends_the_input() {
        anna.run("private", "start", "bob");
        for (String command : List.of("message bob -", "broadcast -", "private bob -", "private say bob -")) {
            annaAgain().typing("hi by " + command + "\n").run(command.split(" "));
            AgentHomes.awaitInbox(bob, ": hi by " + command + "\n");
        }
        anna.run("private", "stop", "bob");
        AgentHomes.awaitInbox(bob, "closed");
        fails(annaAgain().typing("\n").run("message", "bob", "-"), 2, "is empty");
        fails(annaAgain().typing("x".repeat(20_000)).run("message", "bob", "-"), 2, "too long");
    }

    @Test
    void in_the_shell_a_dash_is_text() {
        annaAgain().typing("message bob -\nbroadcast -\nmessage bob next\n").run("shell");

        assertThat(AgentHomes.awaitInbox(bob, "anna: next").lines())
                .filteredOn(line -> line.endsWith(": -"))
                .hasSize(2);
    }

    private CommandLineRunner annaAgain() {
        return new CommandLineRunner(anna.home().getParent()).with("FILESWARM_TRACKER", tracker.url());
    }

    @Test
    void broadcast_TEXT_warns_with_a_count_when_somebody_has_blocked_you() {
        tracker.people.block("dora", "anna");
        tracker.addPeer("dora", null, true);
        CommandLineRunner.Ran sent = anna.run("broadcast", "to", "you", "all");
        assertThat(sent.status()).isZero();
        assertThat(sent.out()).isEqualTo("sent to 1 peer\n");
        assertThat(sent.err()).contains("not delivered to 1 machine").doesNotContain("dora");
    }

    @Test
    void block_and_unblock_USER_say_what_is_wrong() {
        assertThat(anna.run("block", "carol").out()).isEqualTo("carol is blocked\n");
        assertThat(anna.run("blocks").out()).contains("carol");
        fails(anna.run("block", "carol"), 1, "already");
        fails(anna.run("block", "anna"), 2, "cannot block yourself");
        fails(anna.run("block", "nobody"), 3, "unknown-peer");
        assertThat(anna.run("unblock", "carol").status()).isZero();
        fails(anna.run("unblock", "carol"), 3, "not-blocked");
    }

    @Test
    void startprivate_private_and_stopprivate_USER() throws Exception {
        assertThat(anna.run("private", "start", "bob").out()).isEqualTo("the private link to bob is open\n");
        fails(anna.run("private", "start", "bob"), 1, "already open");
        assertThat(anna.run("private", "say", "bob", "only", "you").status()).isZero();
        assertThat(anna.run("private", "bob", "and", "so", "on").status()).isZero();
        assertThat(AgentHomes.awaitInbox(bob, "and so on"))
                .contains("anna has opened a private link", "anna (private): only you");
        assertThat(anna.run("private", "stop", "bob").status()).isZero();
        fails(anna.run("private", "say", "bob", "x"), 3, "no private link");
        fails(anna.run("private", "start", "carol"), 5, "peer-offline");
        fails(anna.run("private", "start", "nobody"), 3, "unknown-peer");
        fails(anna.run("private", "start", "anna"), 2, "yourself");
    }

    @Test
    void limits_of_an_agent_that_runs_are_not_changed_on_the_way_and_the_command_for_it_is_named() {
        fails(
                anna.run("get", "a.bin", "--limit-down", "1MB/s", "--limit-up", "2MB/s"),
                2,
                "try: fileswarm limit --up 2MB/s --down 1MB/s\n");
    }

    @Test
    void status_names_both_ports_and_doctor_the_address() {
        assertThat(anna.run("status").out())
                .containsPattern("listening on TCP port \\d+ and UDP port \\d+, \\d+ connections?\n")
                .contains("0 files shared, 0 downloads running, ")
                .containsPattern("agent version \\(development\\)\nhome: [^\n]+ \\([^\n]*other [^\n]+\\)\n$");
        assertThat(anna.run("status", "--json").out()).containsPattern("\"tcpPort\":\\d+,\"udpPort\":\\d+,");
        assertThat(anna.run("status", "--json").out()).containsPattern("\"space\":\\{\"bytes\":\\d+,\"kinds\":\\{\"");
        assertThat(anna.run("doctor").out()).containsPattern("ports +reachable at \\S+:\\d+");
    }

    @ParameterizedTest
    @ValueSource(strings = {"agent.log", "service.log"})
    void the_log_of_an_agent_that_runs_for_long_begins_anew_and_the_one_before_is_kept(String name) throws IOException {
        Path log = anna.home().resolve("log").resolve(name);
        Files.createDirectories(log.getParent());
        try (OutputStream process = Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
                file.setLength(6_000_000); // in one step, since any line of the agent's may start the rotation
            }

            bob.run("message", "anna", "something", "to", "log");
            await().until(() -> log.toFile().length() == 0);
            process.write('a');
        }
        assertThat(log).hasContent("a");
        assertThat(log.resolveSibling(name + ".1")).hasSize(6_000_000);
    }

    @Test
    void the_table_is_read_without_the_tracker_from_the_agent() {
        assertThat(anna.run("list", "--cached").status()).isZero();
    }

    /** An agent of its own home, in this process, asked over its local API as any other. */
    private CommandLineRunner agent(Path folder, String name) throws Exception {
        Files.createDirectories(folder);
        CommandLineRunner runner = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
        CommandLineRunner own = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
        agents.add(Thread.startVirtualThread(() -> own.run("peer", name, "--bind", "127.0.0.1")));
        Path file = HomeFile.AGENT_ADDRESS.in(runner.home());
        await("the agent of " + name)
                .until(() -> LocalApiAddress.read(file).isPresent()
                        && runner.run("status").out().contains("connected"));
        return runner;
    }

    private static void fails(CommandLineRunner.Ran ran, int status, String said) {
        assertThat(ran.status()).as(ran.err()).isEqualTo(status);
        assertThat(ran.err()).contains(said);
    }
}
