package dev.fileswarm.agent.cli.command.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.peer.transport.tcp.MachineAddresses;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Situations in which a peer cannot be reached or cannot start, and what its commands say about them. */
@Tag("slow")
@Tag("transfers")
class UnreachablePeerTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private FakeTracker tracker;

    @BeforeEach
    void startTracker() throws IOException {
        homes = new AgentHomes(folder);
        tracker = homes.tracker();
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_copied_home_is_named_by_offer_status_and_doctor() throws IOException {
        CommandLineRunner original = homes.online("anna");
        assertThat(original.run("status", "--json").out()).doesNotContain("duplicateIdentity");
        CommandLineRunner copy = new CommandLineRunner(folder.resolve("copy")).with("FILESWARM_TRACKER", tracker.url());
        Files.createDirectories(copy.home());
        for (String file : List.of("key", "config.toml", "cluster.json", "session.json")) {
            Files.copy(original.home().resolve(file), copy.home().resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        homes.start(copy, "anna");

        String problem = "another agent is running as anna";
        String cure = "delete the home and join";
        assertThat(copy.run("offer", file().toString()).err()).contains(problem, cure);
        assertThat(copy.run("status").err()).contains(problem, cure);
        assertThat(copy.run("status", "--json").out()).contains("\"duplicateIdentity\":true");
        assertThat(problems(copy)).contains("FAIL  ports      " + problem, cure);
    }

    @Test
    void a_listing_left_by_a_crash_is_not_a_copy_even_if_it_leads_to_the_new_agent() throws IOException {
        CommandLineRunner anna = homes.registered("anna");
        try (Socket reserved = new Socket()) {
            reserved.setReuseAddress(true); // lets the agent listen on the port
            reserved.bind(null);
            int port = reserved.getLocalPort();
            configure(anna, "port-range = " + port);
            tracker.peer("anna").tcpPort = port;
            tracker.peer("anna").extraAddresses = List.of("localhost");
            homes.start(anna, "anna");

            var offer = anna.run("offer", file().toString());

            assertThat(offer.status()).isZero();
            assertThat(offer.err()).doesNotContain("another agent");
        }
    }

    @Test
    void an_agent_that_is_still_signing_in_is_not_a_problem() throws Exception {
        CommandLineRunner anna = homes.registered("anna");
        CompletableFuture<Void> examined = new CompletableFuture<>();
        tracker.beforeAnswering = request -> {
            String path = request.getUrl().encodedPath();
            if (path.endsWith("/peers/anna")) examined.completeOnTimeout(null, 2, TimeUnit.SECONDS);
            if (path.endsWith("/challenges")) examined.join();
        };
        Thread agent = Thread.startVirtualThread(() -> anna.run("peer", "--bind", "127.0.0.1"));
        try {
            await().until(() -> Files.exists(anna.home().resolve("agent.json")));

            assertThat(anna.run("doctor").out()).contains("reachable at 127.0.0.1", "No problems found");
        } finally {
            examined.complete(null);
            anna.run("stop");
            agent.join();
        }
    }

    @Test
    void a_wrong_clock_is_named_and_does_not_stop_a_download() throws IOException {
        tracker.clockAhead = Duration.ofDays(-2);
        AgentHomes.succeed(homes.online("anna"), "offer", file().toString());

        var get = homes.online("bob").run("get", "notes.txt", "--give-up-after", "20");

        assertThat(get.err()).contains("this machine's clock is 2 days ahead of the tracker's");
        assertThat(folder.resolve("bob/notes.txt")).hasContent("notes");
    }

    @Test
    void an_agent_that_joined_over_loopback_advertises_the_addresses_of_its_machine() throws Exception {
        assumeFalse(MachineAddresses.routable().isEmpty(), "needs a network interface");
        CommandLineRunner anna = homes.registered("anna");
        Thread agent = Thread.startVirtualThread(() -> anna.run("peer"));
        try {
            await().until(() -> !tracker.peer("anna").extraAddresses.isEmpty());
            assertThat(tracker.peer("anna").extraAddresses)
                    .extracting(InetAddress::ofLiteral)
                    .contains(MachineAddresses.routable().getFirst());
        } finally {
            await().until(() -> anna.run("stop", "--json").out().contains("\"stopped\":true"));
            agent.join();
        }
    }

    @Test
    void a_peer_on_loopback_is_a_problem_once_a_member_is_on_another_machine() throws IOException {
        CommandLineRunner anna = homes.online("anna");
        assertThat(anna.run("doctor").out()).contains("No problems found");

        tracker.addPeer("bob", null, true).host = "192.0.2.9";

        assertThat(problems(anna)).contains("other machines cannot connect to this one", "listed only at 127.0.0.1");
    }

    @Test
    void a_member_with_only_the_other_ip_version_gets_a_hint_and_status_zero() throws IOException {
        CommandLineRunner anna = homes.online("anna");
        tracker.peer("anna").host = "192.0.2.8";
        tracker.addPeer("bob", null, true).host = "2001:db8::9";
        var doctor = anna.run("doctor");
        assertThat(doctor.out()).contains("listed only with IPv4, and bob only with IPv6");
        assertThat(doctor.status()).isZero();

        tracker.peer("bob").extraAddresses = List.of("192.0.2.9");
        assertThat(anna.run("doctor").out()).contains("No problems found").doesNotContain("IPv6");
    }

    @Test
    void offers_without_a_running_agent_are_a_problem() throws IOException {
        CommandLineRunner anna = homes.online("anna");
        AgentHomes.succeed(anna, "offer", file().toString());
        AgentHomes.succeed(anna, "stop");

        await().until(() -> anna.run("doctor").out().contains("FAIL  ports      the agent is not running"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit-up = \"fast\"",
                "limit-down = true",
                "port-range = \"9-1\"",
                "tcp-port = 80",
                "udp-port = \"x\"",
                "bind = \"203.0.113.77\"",
                "bind = \"[x\"",
                "host = []",
                "compression = \"zip\"",
                "join-secret = false",
                "proxy = \"socks5://h\""
            })
    void every_setting_that_stops_the_agent_is_found_with_its_line(String setting) throws IOException {
        CommandLineRunner anna = homes.registered("anna");
        int line = configure(anna, setting);

        assertThat(problems(anna)).contains("\"" + setting.split(" ", 2)[0] + "\" in ", "config.toml, line " + line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "cluster.json", "store", "log"})
    void a_damaged_file_that_stops_the_agent_is_found(String name) throws IOException {
        CommandLineRunner anna = homes.registered("anna");
        Path damaged = Files.writeString(anna.home().resolve(name), "damaged");

        assertThat(problems(anna)).containsPattern("FAIL  home .*" + Pattern.quote(damaged.toString()));
    }

    private static String problems(CommandLineRunner home) {
        var doctor = home.run("doctor");
        assertThat(doctor.status()).as(doctor.out()).isEqualTo(1);
        return doctor.out();
    }

    /** Appends a setting, and returns the number of its line. */
    private static int configure(CommandLineRunner home, String setting) throws IOException {
        Path file = Files.writeString(home.home().resolve("config.toml"), setting + "\n", StandardOpenOption.APPEND);
        return Files.readAllLines(file).size();
    }

    private Path file() throws IOException {
        return Files.writeString(folder.resolve("notes.txt"), "notes");
    }
}
