package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Order(1) // among the longest classes, so it starts first
@Tag("slow")
@Tag("commands")
class BackgroundAgentTest {
    private static final String NOBODYS_FILE = "abababababababababababababababababababababababababababababababab-8";

    @TempDir
    Path folder;

    @Test
    void why_an_agent_did_not_start_is_its_own_last_word_and_not_that_of_one_before() throws IOException {
        Path log = Files.writeString(folder.resolve("agent.log"), "anna is online\n");
        long before = Files.size(log);

        assertThat(BackgroundAgent.notStarted(before, log).why()).isEqualTo("it exited without an error message");
        Files.writeString(log, "no port is free\nso it ends\n\n", StandardOpenOption.APPEND);
        assertThat(BackgroundAgent.notStarted(before, log).why()).isEqualTo("so it ends");
        assertThat(BackgroundAgent.notStarted(before, log).whatToTry().text()).isEqualTo("see " + log);
    }

    @Test
    void an_error_of_the_agent_is_told_with_its_reason_and_its_advice_whatever_is_logged_behind_it()
            throws IOException {
        Path log = Files.writeString(folder.resolve("agent.log"), """
                fileswarm: the tracker is away
                fileswarm: no port is free
                  why: others have them all
                  try: fileswarm peer --port-range 1-9
                10:00:00 INFO  closed
                """);

        CommandFailure failure = BackgroundAgent.notStarted(0, log);

        assertThat(failure.why()).isEqualTo("no port is free: others have them all");
        assertThat(failure.whatToTry().text()).isEqualTo("fileswarm peer --port-range 1-9");
    }

    @Test
    void a_key_that_others_can_read_is_named_with_what_mends_it() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            Path key = alice.home().resolve("key");
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));

            var ran = alice.run("offer", file.toString());

            alice.run("stop"); // where one runs after all
            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.err())
                    .contains("  why: the key in " + key + " is accessible to other users (rw-r--r--)\n")
                    .endsWith("  try: if nobody has copied it: chmod 600 " + key + "\n");
        }
    }

    @Test
    void another_identitys_agent_asks_the_homes_tracker_and_an_inbox_has_what_waited_there() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder);
            alice.run("join", tracker.url(), "--name", "alice");
            alice.run("--as", "bob", "register", "bob");
            try {
                alice.run("--as", "bob", "message", "alice", "since yesterday"); // starts bob's agent
                var offered = alice.run("--as", "bob", "offer", file.toString());
                assertThat(offered.status()).as(offered.err()).isZero();
                assertThat(tracker.offersOf("bob")).hasSize(1);

                assertThat(alice.run("inbox").out()).contains("bob: since yesterday"); // starts alice's
            } finally {
                alice.run("--as", "bob", "stop");
                alice.run("stop");
            }
        }
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void an_agent_in_the_background_does_not_hold_the_folder_where_the_command_was_given() throws IOException {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            try {
                AgentHomes.succeed(alice, "get", NOBODYS_FILE + "0", "-o", "film.mkv", "--background");

                long agent = LocalApiAddress.read(HomeFile.AGENT_ADDRESS.in(alice.home()))
                        .orElseThrow()
                        .pid();
                assertThat(Files.readSymbolicLink(Path.of("/proc/" + agent + "/cwd")))
                        .isEqualTo(alice.home().toRealPath());
            } finally {
                alice.run("stop");
            }
        }
    }

    @Test
    void a_download_stops_the_background_agent_that_it_started() throws Exception {
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            try (Invocation invocation = new Invocation(alice.surroundings(), new GlobalOptions())) {
                long pid = new FetchingAgent(invocation, LimitOptions.NONE)
                        .inBackgroundAgent(agent -> agent.status().pid());

                await().until(() -> ProcessHandle.of(pid).isEmpty());
            } finally {
                alice.endAgents();
            }
        }
    }

    @Test
    void a_command_that_finds_an_agent_ending_starts_another() throws Exception {
        Path file = Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            Path lock = alice.home().resolve("agent.lock");
            Path log = alice.home().resolve("log/agent.log");

            CompletableFuture<CommandLineRunner.Ran> offer;
            try (FileChannel ending = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                ending.lock();
                offer = CompletableFuture.supplyAsync(() -> alice.run("offer", file.toString()));
                await().until(() -> has(log, "waiting for another agent to finish starting or stopping"));
            }

            var ran = offer.get();
            alice.run("stop");
            assertThat(ran.status()).as(ran.err()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"offer a.txt", "get " + NOBODYS_FILE + " --background -o other.mkv"})
    void what_is_left_to_the_agent_of_a_download_goes_on_in_the_background_when_that_is_interrupted(String left)
            throws Exception {
        Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            Path agentFile = HomeFile.AGENT_ADDRESS.in(alice.home());
            try {
                FutureTask<CommandLineRunner.Ran> get =
                        new FutureTask<>(() -> alice.run("get", NOBODYS_FILE + "0", "-o", "film.mkv"));
                Thread waiting = Thread.ofVirtual().start(get);
                await().until(() -> Files.exists(agentFile));
                assertThat(alice.run(left.split(" ")).status()).isZero();

                waiting.interrupt();

                assertThat(get.get().err()).contains("started the agent of alice in the background");
                await().until(() -> Files.exists(agentFile));
                assertThat(LocalApiAddress.read(agentFile).orElseThrow().pid())
                        .isNotEqualTo(ProcessHandle.current().pid());
            } finally {
                alice.run("stop");
            }
        }
    }

    @Test
    void a_download_that_is_left_to_the_agent_twice_is_no_failure() throws Exception {
        AgentHomes homes = new AgentHomes(folder);
        try {
            CommandLineRunner alice = homes.online("alice");
            String[] get = {"get", NOBODYS_FILE + "0", "-o", "film.mkv", "--background", "--json"};
            assertThat(alice.run(get).out()).contains("\"alreadyRunning\":false");

            CommandLineRunner.Ran again = alice.run(get);

            assertThat(again.status()).as(again.out()).isZero();
            assertThat(again.out()).contains("\"alreadyRunning\":true");
        } finally {
            homes.stop();
        }
    }

    @Test
    void an_offer_outlives_each_of_the_downloads_that_shared_an_agent() throws Exception {
        Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            Path agentFile = HomeFile.AGENT_ADDRESS.in(alice.home());
            try {
                FutureTask<CommandLineRunner.Ran> first =
                        new FutureTask<>(() -> alice.run("get", NOBODYS_FILE + "0", "-o", "film.mkv"));
                Thread firstWaits = Thread.ofVirtual().start(first);
                await().until(() -> Files.exists(agentFile));
                LocalApiAddress firsts = LocalApiAddress.read(agentFile).orElseThrow();
                FutureTask<CommandLineRunner.Ran> second =
                        new FutureTask<>(() -> alice.run("get", NOBODYS_FILE + "1", "-o", "other.mkv"));
                Thread secondWaits = Thread.ofVirtual().start(second);
                await().until(() -> alice.run("downloads").out().contains("other.mkv"));
                assertThat(alice.run("offer", "a.txt").status()).isZero();

                firstWaits.interrupt();
                // The agent that the first download starts must not take over before the second download does.
                await().until(() -> alice.agents().findAny().isPresent());
                alice.agents().forEach(ProcessHandle::destroyForcibly);
                first.get();
                await().until(() -> isAnother(firsts, agentFile));
                secondWaits.interrupt();

                assertThat(second.get().err())
                        .contains("without it and its limits", "started the agent of alice in the background");
                await().until(() -> Files.exists(agentFile));
            } finally {
                alice.run("stop");
                alice.agents().forEach(ProcessHandle::destroyForcibly); // those that came too late
                await().until(() -> alice.agents().findAny().isEmpty());
            }
        }
    }

    private static boolean isAnother(LocalApiAddress former, Path agentFile) {
        try {
            return LocalApiAddress.read(agentFile)
                    .filter(address -> !address.equals(former))
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean has(Path log, String words) {
        try {
            return Files.exists(log) && Files.readString(log).contains(words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_logout_ends_an_agent_that_is_just_starting() throws Exception {
        Path file = Files.writeString(folder.resolve("a.txt"), "a");
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner alice = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
            alice.run("register", "alice");
            SessionFile session = new SessionFile(alice.home().resolve("session.json"));

            var offer = CompletableFuture.supplyAsync(() -> alice.run("offer", file.toString()));
            await().until(() -> Files.exists(alice.home().resolve("log/agent.log")));
            session.beginSignOut();

            var ran = offer.get();
            alice.run("stop"); // where one runs after all
            assertThat(ran.status()).isEqualTo(4);
            assertThat(ran.err()).contains("alice is signed out");
            assertThat(session.isSignedOut()).isTrue();
        }
    }
}
