package dev.fileswarm.agent.cli.access;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.LocalApiClient;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands beside an agent whose address file is that of release 0.2.0. */
@Tag("slow")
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
    void a_background_agent_is_restarted_with_its_limits_but_not_for_a_status() throws Exception {
        assumeTrue(Files.isDirectory(Path.of("/proc/self")), "needs Linux");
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
        } finally {
            anna.run("stop");
        }
    }

    @Test
    void any_other_agent_is_left_running_and_only_lookups_do_without_it() throws Exception {
        CommandLineRunner anna = homes.online("anna");
        succeed(anna, "offer", file.toString());
        Path addressFile = HomeFile.AGENT_ADDRESS.in(anna.home());
        String current = outdate(addressFile);
        try {
            var push = anna.run("push", file.toString(), "--json");

            assertThat(push.status()).isEqualTo(1);
            assertThat(push.err()).contains("other-version", "an earlier release", "fileswarm stop");
            // It would ignore the umask.
            assertThat(anna.run("subscribe", "anna/a", "--into=a").err()).contains("an earlier release");
            assertThat(anna.run("list").out()).contains("a.txt");
            assertThat(anna.run("status").out()).contains("connected");
        } finally {
            Files.writeString(addressFile, current);
        }
    }

    /** Removes the revision from an address file, and returns what the file held. */
    private static String outdate(Path addressFile) throws IOException {
        String current = Files.readString(addressFile);
        Files.writeString(addressFile, current.replaceFirst(",\"revision\":\\d+", ""));
        return current;
    }
}
