package dev.fileswarm.agent.cli.command.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.values.Rates;
import dev.fileswarm.agent.swarm.serve.FolderScan;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import mockwebserver3.MockResponse;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** update, logout, deregister, who, fingerprint. */
@Order(1) // among the longest classes, so it starts first
@Tag("slow")
@Tag("members")
class MemberCommandsTest {
    @TempDir
    Path folder;

    FakeTracker tracker;
    CommandLineRunner fileswarm;

    @BeforeEach
    void setUp() throws IOException {
        tracker = FakeTracker.start();
        fileswarm = new CommandLineRunner(folder).with("FILESWARM_TRACKER", tracker.url());
        assertThat(fileswarm.run("register", "alice").status()).isZero();
    }

    @AfterEach
    void tearDown() {
        tracker.close();
    }

    @Test
    void ports_and_host_are_updated() {
        var ran = fileswarm.run("update", "--tcp-port", "7001", "--udp-port", "7002", "--host", "peer.example");

        assertThat(ran.out()).contains("peer.example:7001 (UDP 7002)");
        assertThat(tracker.peer("alice").tcpPort).isEqualTo(7_001);
        assertThat(tracker.peer("alice").host).isEqualTo("peer.example");
    }

    @Test
    void the_settings_hold_for_good_for_a_peer_behind_a_forwarded_port() throws Exception {
        Path config = fileswarm.home().resolve("config.toml");
        Files.writeString(config, Files.readString(config) + """
                port-range = "20000-60000"
                tcp-port = 7001
                udp-port = 7002
                host = "peer.example"
                """);
        Thread agent = Thread.ofVirtual().start(() -> fileswarm.run("peer", "--bind", "127.0.0.1"));
        try {
            await(() -> fileswarm.run("status").out(), "connected");
            await(this::address, "peer.example:7001 (UDP 7002)");
            assertThat(fileswarm.run("doctor").out()).contains("reachable at peer.example:7001");
            assertThat(fileswarm.run("update", "--tcp-port", "7003").out()).contains("peer.example:7003 (UDP 7002)");

            tracker.peer("alice").host = "127.0.0.1"; // as signing in again leaves it
            tracker.endTokens();

            await(this::address, "peer.example:7001 (UDP 7002)");
        } finally {
            while (agent.isAlive()) {
                fileswarm.run("stop");
                agent.join(Duration.ofMillis(100));
            }
        }
    }

    @Test
    void a_seed_is_stopped_at_once_though_it_has_not_hashed_its_folder_yet() throws Exception {
        Path shared = Files.createDirectory(folder.resolve("shared"));
        Files.writeString(shared.resolve("a.txt"), "first");
        try (RandomAccessFile hole =
                new RandomAccessFile(shared.resolve("b.iso").toFile(), "rw")) {
            hole.setLength(8L << 40); // takes no room on the disk, and a minute to hash although it is not read
        }
        FutureTask<CommandLineRunner.Ran> seed =
                new FutureTask<>(() -> fileswarm.run("seed", shared.toString(), "--bind", "127.0.0.1"));
        Thread agent = Thread.ofPlatform().start(seed);
        try {
            await(() -> fileswarm.run("status").out(), "1 file shared");

            assertThat(fileswarm.run("stop").out()).isEqualTo("stopped\n");

            assertThat(seed.get().status()).isZero();
            assertThat(seed.get().out()).endsWith("alice is offline\n");
            assertThat(tracker.peer("alice").online).isFalse();
        } finally {
            agent.interrupt();
            agent.join();
        }
    }

    @Test
    void the_offers_of_a_seed_end_with_its_agent_and_their_hashes_stay() throws Exception {
        Path shared = Files.createDirectory(folder.resolve("shared"));
        Path file =
                Files.setLastModifiedTime(Files.writeString(shared.resolve("a.txt"), "first"), FileTime.fromMillis(0));
        String[] seed = {"seed", shared.toString(), "--bind", "127.0.0.1"};
        String offered = sharesOfAgent("1 file shared", seed);
        assertThat(offered).contains("a.txt");

        assertThat(fileswarm.run("shares").out()).doesNotContain("a.txt");
        assertThat(sharesOfAgent("connected", "peer", "--bind", "127.0.0.1")).doesNotContain("a.txt");

        // Only reading the file could show this change.
        Files.setLastModifiedTime(Files.writeString(file, "other"), FileTime.fromMillis(0));
        assertThat(sharesOfAgent("1 file shared", seed)).isEqualTo(offered);
    }

    /** Runs a command that is the agent until its status has a text, and returns what it shared then. */
    private String sharesOfAgent(String status, String... command) throws Exception {
        Thread agent = Thread.ofPlatform().start(() -> fileswarm.run(command));
        try {
            await(() -> fileswarm.run("status").out(), status);
            return fileswarm.run("shares", "--json").out();
        } finally {
            fileswarm.run("stop");
            agent.join();
        }
    }

    @Test
    void an_agent_that_still_waits_for_the_tracker_is_stopped_at_once() throws Exception {
        tracker.interceptOutsideContract(
                request -> request.getMethod().equals("POST") ? answerIn(Duration.ofMinutes(1)) : null);
        FutureTask<CommandLineRunner.Ran> peer = new FutureTask<>(() -> fileswarm.run("peer", "--bind", "127.0.0.1"));
        Thread.startVirtualThread(peer);
        await(() -> fileswarm.run("status").out(), "signing in");

        assertThat(fileswarm.run("stop").out()).isEqualTo("stopped\n");

        assertThat(peer.get().status()).isZero();
        // An agent that had sat out its wait would have gone on to serve, and said so.
        assertThat(peer.get().out()).isEqualTo("alice is offline\n");
    }

    @Test
    void a_port_that_is_taken_is_named_and_no_fault_of_the_program() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            String port = Integer.toString(taken.getLocalPort());

            CommandLineRunner.Ran peer = fileswarm.run("peer", "--port-range", port);

            assertThat(peer.err())
                    .contains("cannot listen on port " + port)
                    .contains("--port-range")
                    .doesNotContain("internal error");
        }
    }

    private static MockResponse answerIn(Duration time) {
        return new MockResponse.Builder()
                .headersDelay(time.toSeconds(), TimeUnit.SECONDS)
                .build();
    }

    private String address() {
        FakeTracker.FakePeer alice = tracker.peer("alice");
        return alice.host + ":" + alice.tcpPort + " (UDP " + alice.udpPort + ")";
    }

    private static void await(Supplier<String> shown, String expected) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(shown.get()).contains(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "1023", "65536", "-1", "x", "99999999999"})
    void a_port_outside_the_range_is_refused_by_name(String port) {
        var ran = fileswarm.run("update", "--tcp-port=" + port);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("--tcp-port").contains(port);
        assertThat(tracker.peer("alice").tcpPort).isZero();
    }

    @Test
    void a_host_that_the_tracker_cannot_verify_is_refused_with_its_words() {
        var ran = fileswarm.run("update", "--host", "unreachable.example");

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("check that the agent runs");
    }

    @ParameterizedTest
    @CsvSource({
        "500KB/s,500000",
        "10MiB/s,10485760",
        "80Mbit/s,10000000",
        "80Mb/s,10000000",
        "10mb/s,10000000",
        "1 Gbps,125000000",
        "off,0",
        "16K,16384"
    })
    void rates_are_taken_as_people_write_them(String text, long bytesPerSecond) {
        assertThat(Rates.parse(text, "--up")).isEqualTo(bytesPerSecond);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "fast", "-1", "1KB/s", "10MB/h", "MB/s"})
    void a_rate_that_is_none_is_refused_by_name(String rate) {
        for (String command : List.of("peer alice --limit-up=", "get x --limit-up=", "limit --up=")) {
            String[] words = (command + "RATE").split(" ");
            words[words.length - 1] = words[words.length - 1].replace("RATE", rate);
            var ran = fileswarm.run(words);

            assertThat(ran.status()).as(command).isEqualTo(2);
            assertThat(ran.err()).contains("up");
        }
    }

    @Test
    void limits_are_of_an_agent_that_runs() {
        var ran = fileswarm.run("limit", "--up", "1MB/s");

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("the agent is not running").contains("--limit-up");
    }

    @Test
    void a_token_that_has_ended_costs_no_word() {
        tracker.endTokens();

        assertThat(fileswarm.run("update", "--tcp-port", "7001").status()).isZero();
    }

    @Test
    void a_damaged_session_file_costs_no_word() throws IOException {
        Files.writeString(fileswarm.home().resolve("session.json"), "{\"name\":");

        assertThat(fileswarm.run("update", "--tcp-port", "7001").status()).isZero();
    }

    @Test
    void logging_out_keeps_the_name_and_ends_the_session() {
        var ran = fileswarm.run("logout");

        assertThat(ran.out()).isEqualTo("alice is offline\n");
        assertThat(tracker.peer("alice").online).isFalse();
        assertThat(fileswarm.home().resolve("session.json")).content().doesNotContain("token");
        assertThat(fileswarm.run("logout").out()).isEqualTo("alice was not signed in\n");
        assertThat(fileswarm.run("register", "alice").out()).contains("signed in as alice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update --tcp-port 7001",
                "inbox",
                "message bob hi",
                "broadcast hi",
                "offer .fileswarm/config.toml",
                "get report.pdf"
            })
    void whoever_has_logged_out_stays_so_until_signing_in_again(String command) {
        tracker.addPeer("bob", TestSigner.fresh().key(), true);
        tracker.addOffer("report.pdf", "bob", ContentId.parse("ab".repeat(32) + "-3"));
        fileswarm.run("logout");

        var ran = fileswarm.with("NO_COLOR", "1").onTerminal().run(command.split(" "));

        assertThat(ran.status()).isEqualTo(4);
        assertThat(ran.err())
                .contains("fileswarm: alice is signed out\n")
                .contains("try: fileswarm register alice")
                .doesNotContain("Your name");
        assertThat(tracker.peer("alice").online).isFalse();
    }

    @Test
    void whoever_has_logged_out_can_look_around_and_sign_in_again_or_give_the_name_up() {
        fileswarm.run("logout");

        assertThat(fileswarm.run("who").status()).isZero();
        assertThat(fileswarm.run("list").status()).isZero();
        assertThat(fileswarm.run("doctor").out()).contains("alice is signed out");
        assertThat(tracker.peer("alice").online).isFalse();
        fileswarm.run("register", "alice");
        assertThat(fileswarm.run("update", "--tcp-port", "7001").status()).isZero();
        fileswarm.run("logout");
        assertThat(fileswarm.run("deregister").out()).isEqualTo("alice is deregistered\n");
    }

    @Test
    void joining_for_a_command_signs_in_again() {
        fileswarm.run("logout");

        assertThat(fileswarm
                        .run("join", tracker.url(), "update", "--tcp-port", "7001")
                        .status())
                .isZero();
    }

    @Test
    void logging_out_with_a_token_that_has_ended_is_no_fault() {
        tracker.endTokens();

        assertThat(fileswarm.run("logout").status()).isZero();
    }

    @Test
    void a_logout_holds_though_something_was_signing_in_again_meanwhile() throws IOException {
        SessionFile session = new SessionFile(fileswarm.home().resolve("session.json"));
        tracker.endTokens();
        tracker.intercept(request -> {
            if (request.getUrl().encodedPath().endsWith("/sessions")) unchecked(session::beginSignOut);
            return null;
        });

        var ran = fileswarm.run("update", "--tcp-port", "7001");

        assertThat(ran.status()).isEqualTo(4);
        assertThat(ran.err()).contains("alice is signed out");
        assertThat(session.isSignedOut()).isTrue();
        assertThat(tracker.peer("alice").online).isFalse();
    }

    @Test
    void whoever_logs_out_is_signed_out_here_before_the_tracker_ends_the_token() throws IOException {
        SessionFile session = new SessionFile(fileswarm.home().resolve("session.json"));
        AtomicBoolean wasSignedOut = new AtomicBoolean();
        tracker.intercept(request -> {
            if (request.getMethod().equals("DELETE")) wasSignedOut.set(unchecked(session::isSignedOut));
            return null;
        });

        assertThat(fileswarm.run("logout").status()).isZero();

        assertThat(wasSignedOut).isTrue();
    }

    private interface Reading<T> {
        T read() throws IOException;
    }

    /** For the tracker's thread, which may throw nothing else. */
    private static <T> T unchecked(Reading<T> reading) {
        try {
            return reading.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_logout_that_the_tracker_refuses_can_be_repeated() {
        tracker.intercept(request ->
                request.getMethod().equals("DELETE") ? FakeTracker.problem(403, "not-allowed", "not you") : null);
        assertThat(fileswarm.run("logout").status()).isNotZero();
        tracker.intercept(request -> null);

        assertThat(fileswarm.run("logout").out()).isEqualTo("alice is offline\n");
    }

    @Test
    void a_logout_that_was_cut_off_is_brought_to_its_end_by_the_next() throws IOException {
        new SessionFile(fileswarm.home().resolve("session.json")).beginSignOut();

        assertThat(fileswarm.run("update", "--tcp-port", "7001").status()).isEqualTo(4);
        assertThat(fileswarm.run("logout").out()).isEqualTo("alice is offline\n");
        assertThat(tracker.peer("alice").online).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"logout", "deregister"})
    void nobody_is_signed_out_or_removed_by_others(String command) {
        tracker.addPeer("bob", TestSigner.fresh().key(), true);

        var ran = fileswarm.run(command, "bob");

        assertThat(ran.status()).isEqualTo(4);
        assertThat(ran.err()).contains("registered as alice, not bob");
        assertThat(tracker.peer("bob").online).isTrue();
        assertThat(tracker.peer("alice").online).isTrue();
    }

    @Test
    void deregistering_frees_the_name_for_anybody() {
        assertThat(fileswarm.run("deregister", "ALICE").out()).isEqualTo("alice is deregistered\n");

        assertThat(tracker.peer("alice")).isNull();
        assertThat(new CommandLineRunner(folder.resolve("other"))
                        .with("FILESWARM_TRACKER", tracker.url())
                        .run("register", "alice")
                        .status())
                .isZero();
        var again = fileswarm.run("deregister");
        assertThat(again.status()).isEqualTo(4);
        assertThat(again.err()).contains("try: fileswarm register ");
    }

    @Test
    void nothing_in_a_home_is_shared_with_the_folder_that_it_lies_in() throws IOException {
        assertThat(fileswarm.home().resolve("key")).exists();

        assertThat(FolderScan.files(fileswarm.home())).isEmpty();
    }

    @Test
    void who_shows_those_online_with_addresses() {
        tracker.addPeer("Bob", TestSigner.fresh().key(), true);
        tracker.addPeer("carl", TestSigner.fresh().key(), false);

        var ran = fileswarm.run("who");

        assertThat(ran.out().lines().map(line -> line.split(" ")[0])).containsExactly("NAME", "alice", "Bob");
        assertThat(ran.out())
                .contains("alice (you)")
                .contains("127.0.0.1")
                .containsPattern("\\d\\d:\\d\\d:\\d\\d  ") // local time, as everywhere
                .doesNotContain("Z  ");
    }

    @Test
    void who_of_one_peer_works_offline_too_and_an_unknown_one_is_said_to_be() {
        tracker.addPeer("carl", TestSigner.fresh().key(), false);

        assertThat(fileswarm.run("who", "CARL").out()).contains("carl  offline");
        assertThat(fileswarm.run("who", "dora").status()).isEqualTo(3);
        assertThat(fileswarm.run("who", "calr").err())
                .contains("unknown machine \"calr\"")
                .contains("did you mean carl?");
    }

    @Test
    void who_needs_no_name_and_shows_strangers_no_addresses() {
        var ran = new CommandLineRunner(folder.resolve("stranger"))
                .with("FILESWARM_TRACKER", tracker.url())
                .run("who", "--json");

        assertThat(ran.out().lines().findFirst().orElseThrow())
                .startsWith("{\"type\":\"peer\",\"name\":\"alice\"")
                .contains("\"address\":null");
        assertThat(ran.out()).endsWith("{\"type\":\"result\",\"count\":1,\"cut\":false}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-5", "10x", "", "P", "999999999d"})
    void a_time_that_is_none_is_refused(String time) {
        var ran = fileswarm.run("who", "--since=" + time);

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.err()).contains("--since");
    }

    @Test
    void the_own_fingerprint_needs_no_tracker() {
        tracker.close();

        var ran = fileswarm.run("fingerprint");

        assertThat(ran.status()).isZero();
        assertThat(ran.out()).matches("alice {2}([0-9a-f]{4} ?){8}\n");
    }

    @Test
    void a_key_that_has_changed_since_it_was_first_seen_is_told_loudly() throws IOException {
        PeerKey first = TestSigner.fresh().key();
        PeerKey now = TestSigner.fresh().key();
        tracker.addPeer("bob", now, true);
        assertThat(fileswarm.run("fingerprint", "bob").out()).contains("not pinned yet");
        Files.writeString(fileswarm.home().resolve("known-peers"), FakeTracker.TRACKER_ID + " bob " + first + "\n");

        var ran = fileswarm.run("fingerprint", "bob");

        assertThat(ran.status()).isEqualTo(6);
        assertThat(ran.err())
                .contains("has changed")
                .contains(Fingerprint.of(first))
                .contains(Fingerprint.of(now))
                .contains("fingerprint bob --accept FINGERPRINT");
    }

    @Test
    void a_home_without_a_key_says_how_to_get_one() {
        var ran = new CommandLineRunner(folder.resolve("fresh")).run("fingerprint");

        assertThat(ran.status()).isEqualTo(3);
        assertThat(ran.err()).contains("fileswarm register NAME");
    }
}
