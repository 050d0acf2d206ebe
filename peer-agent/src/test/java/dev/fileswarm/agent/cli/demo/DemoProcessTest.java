package dev.fileswarm.agent.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DemoProcessTest {

    @Test
    @Needs(Ability.POSIX_NAMES)
    void it_inherits_how_to_run_java_but_nothing_of_the_users_cluster() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH",
                "/bin",
                "FILESWARM_JAVA_HOME",
                "/jdk",
                "FILESWARM_HOME",
                "/real",
                "FILESWARM_JOIN_LINK",
                "https://real",
                "FILESWARM_WRITER_KEY",
                "key",
                "FILESWARM_TRACKER_OPTIONS",
                "--data /real"));

        DemoProcess.isolate(environment, Path.of("/demo"));

        assertThat(environment)
                .isEqualTo(Map.of(
                        "PATH",
                        "/bin",
                        "FILESWARM_JAVA_HOME",
                        "/jdk",
                        "FILESWARM_HOME",
                        "/demo",
                        "FILESWARM_NO_BUILD",
                        "1"));
    }
}
