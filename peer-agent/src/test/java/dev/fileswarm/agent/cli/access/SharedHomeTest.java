package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A home whose agent runs on another host, as over NFS. A process here happens to have that agent's id. */
@Timeout(60)
@Tag("slow")
@Tag("commands")
class SharedHomeTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private Path agentFile;
    private FileChannel lock;

    @BeforeEach
    void lockHome(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.registered("anna");
        lock = FileChannel.open(anna.home().resolve("agent.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        agentFile = Files.writeString(anna.home().resolve("agent.json"), """
        {"port":1,"token":"t","pid":%d,"revision":5,"host":{"name":"gpu-7","loopbackId":"another"}}
        """.formatted(
                        ProcessHandle.current().pid()));
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        lock.close();
        homes.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"subscribe anna/model --into models", "peer anna", "shares", "stop", "logout", "doctor"})
    void a_command_that_needs_the_agent_names_its_host(String command) {
        var ran = anna.run(command.split(" "));

        assertThat(ran.out() + ran.err()).contains("gpu-7", "FILESWARM_HOME");
        assertThat(ran.status()).isEqualTo(1);
    }

    @Test
    void other_commands_work() {
        AgentHomes.succeed(anna, "list");
        AgentHomes.succeed(anna, "status");
        assertThat(anna.run("status").err()).contains("gpu-7");
    }

    @Test
    void the_home_is_free_once_that_agent_is_killed() throws IOException {
        lock.close();

        homes.start(anna, "anna");

        assertThat(agentFile).content().contains("loopbackId").doesNotContain("gpu-7");
    }

    @Test
    void a_renamed_host_keeps_its_agent() throws IOException {
        lock.close();
        homes.start(anna, "anna");

        Files.writeString(agentFile, Files.readString(agentFile).replace("\"name\":\"", "\"name\":\"former-"));

        assertThat(anna.run("status").out()).contains("anna at ");
    }
}
