package dev.fileswarm.agent.cli.access;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.Main;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands beside an agent whose address file has the previous revision. */
@Tag("slow")
@Tag("commands")
class AgentUpgradeTest {
    private AgentHomes homes;
    private Path file;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        file = Files.writeString(folder.resolve("a.txt"), "a");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS) // on Linux, the JDK cannot read a command line that is as long as the tests'
    // class path
    void a_background_agent_is_restarted_with_its_limits_but_not_for_a_status_or_a_stop() throws Exception {
        CommandLineRunner anna = homes.registered("anna");
        Path addressFile = HomeFile.AGENT_ADDRESS.in(anna.home());
        try {
            succeed(anna, "offer", file.toString(), "--limit-up", "1MB/s");
            succeed(anna, "limit", "--down", "2MB/s");
            outdate(addressFile);
            long pid = LocalApiAddress.read(addressFile).orElseThrow().pid();
            assertThat(anna.run("status", "--json").out()).contains("\"pid\":" + pid);

            var shares = anna.run("shares");

            assertThat(shares.out()).as(shares.err()).contains("a.txt");
            assertThat(shares.err()).contains("restarting the agent");
            LocalApiAddress address = LocalApiAddress.read(addressFile).orElseThrow();
            assertThat(address.pid()).isNotEqualTo(pid);
            var traffic = new LocalApiClient(address).agent().traffic();
            assertThat(traffic.upLimit()).isEqualTo(1_000_000);
            assertThat(traffic.downLimit()).isEqualTo(2_000_000);

            outdate(addressFile);

            var stop = anna.run("stop", "--json");

            assertThat(stop.out()).contains("\"stopped\":true");
            assertThat(stop.err()).doesNotContain("restarting");
            assertThat(LocalApiAddress.read(addressFile)).isEmpty();
        } finally {
            anna.endAgents();
        }
    }

    @Test
    void the_background_agent_of_an_earlier_command_is_restarted() throws Exception {
        CommandLineRunner anna = homes.registered("anna");
        Path addressFile = HomeFile.AGENT_ADDRESS.in(anna.home());
        Path log = HomeFile.AGENT_LOG.in(anna.home());
        Files.createDirectories(log.getParent());
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Main.class.getName(),
                "peer",
                "anna",
                "--home",
                anna.home().toString());
        builder.environment().putAll(anna.surroundings().environment());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process earlier =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().until(() -> LocalApiAddress.read(addressFile).isPresent());
            outdate(addressFile);

            var shares = anna.run("shares");

            assertThat(shares.err()).contains("restarting the agent");
            assertThat(shares.status()).isZero();
            assertThat(LocalApiAddress.read(addressFile).orElseThrow().pid()).isNotEqualTo(earlier.pid());
        } finally {
            anna.endAgents();
        }
    }

    @Test
    void any_other_agent_is_refused_and_left_running() throws Exception {
        CommandLineRunner anna = homes.online("anna");
        succeed(anna, "offer", file.toString());
        Path addressFile = HomeFile.AGENT_ADDRESS.in(anna.home());
        String current = outdate(addressFile);
        try {
            var push = anna.run("push", file.toString(), "--json");

            assertThat(push.status()).isEqualTo(1);
            assertThat(push.err()).contains("other-version", "an earlier release", "fileswarm stop");
            assertThat(anna.run("list").err()).contains("an earlier release");
            var status = anna.run("status");
            assertThat(status.status()).isZero();
            assertThat(status.out()).contains("connected");
            assertThat(status.err()).contains("an earlier release", "fileswarm service restart");
            assertThat(anna.run("doctor").out()).containsPattern("FAIL .* an earlier release");
        } finally {
            Files.writeString(addressFile, current);
        }
    }

    /** Lowers the revision in an address file, and returns what the file held. An agent of another release takes no warm commands. */
    private static String outdate(Path addressFile) throws IOException {
        Files.deleteIfExists(HomeFile.AGENT_SOCKET.in(addressFile.getParent()));
        String current = Files.readString(addressFile);
        Files.writeString(
                addressFile,
                current.replaceFirst("(?<=\"revision\":)\\d+", String.valueOf(LocalApiAddress.REVISION - 1)));
        return current;
    }
}
