package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentVariablesTest {
    @Test
    @Needs(Ability.POSIX_NAMES)
    void only_relative_paths_are_rewritten(@TempDir Path folder) {
        Surroundings here = new CommandLineRunner(folder).surroundings();

        for (String name : List.of("FILESWARM_HOME", "AWS_CONFIG_FILE", "SSL_CERT_FILE"))
            assertThat(BackgroundAgent.forAnyFolder(name, "a", here)).isEqualTo(folder + "/a");
        assertThat(BackgroundAgent.forAnyFolder("AWS_PROFILE", "a", here)).isEqualTo("a");
        for (String value : List.of("", "~/a", "/a"))
            assertThat(BackgroundAgent.forAnyFolder("AWS_CONFIG_FILE", value, here))
                    .isEqualTo(value);
    }
}
