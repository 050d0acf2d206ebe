package dev.fileswarm.agent.cli.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two runners of a CI system that share one home's key. */
@Timeout(120)
class CopiedHomePushTest {
    @Test
    void push_names_the_other_agent_and_does_not_wait_for_stalled_subscribers(@TempDir Path folder)
            throws IOException, InterruptedException {
        AgentHomes homes = new AgentHomes(folder);
        try {
            CommandLineRunner first = homes.online("ci");
            CommandLineRunner second = new CommandLineRunner(folder.resolve("copy"))
                    .with("FILESWARM_TRACKER", homes.tracker().url());
            Files.createDirectories(second.home());
            for (String file : List.of("key", "config.toml", "cluster.json", "session.json"))
                Files.copy(first.home().resolve(file), second.home().resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
            String source = Files.writeString(folder.resolve("app"), "code").toString();
            homes.start(second, "ci");
            homes.tracker().rollouts.play(Step.of("released", "web waiting no source is online"));

            assertThat(second.run("push", source).err()).contains("another agent is running as ci");
            var waited = second.run("push", source, "--wait", "--json");

            assertThat(waited.status()).isOne();
            assertThat(waited.err()).contains("\"code\":\"duplicate-identity\"", "delete the home and join");
        } finally {
            homes.stop();
        }
    }
}
