package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleAddressTest {
    /** After a reboot, the new agent or one of its threads may get the process id of the former one. */
    @Test
    void a_starting_agent_is_not_called_at_the_address_of_a_killed_one(@TempDir Path folder) throws Exception {
        try (TreeAgents agents = new TreeAgents(folder)) {
            Path file = Files.createDirectories(agents.home("anna")).resolve("agent.json");
            long pid = ProcessHandle.current().pid();
            Files.writeString(file, "{\"port\":1,\"token\":\"t\",\"pid\":" + pid + "}");

            agents.agent("anna"); // holds the home's lock, and has no local API yet

            assertThat(LocalApiAddress.read(file)).isEmpty();
        }
    }
}
