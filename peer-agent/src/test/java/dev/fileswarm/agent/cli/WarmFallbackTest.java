package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Platform;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher offers a command to any socket in the home, such as one that an agent on Linux has left in a shared home. */
@Timeout(60)
@Tag("slow")
@Tag("commands")
class WarmFallbackTest {
    @Test
    void a_platform_without_warm_commands_runs_the_command_itself(@TempDir Path folder) throws Exception {
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-D" + Platform.PROPERTY + "=" + Platform.POSIX,
                        "-cp",
                        System.getProperty("java.class.path"),
                        WarmMain.class.getName(),
                        folder.resolve("agent.sock").toString(),
                        folder.resolve("launcher").toString(),
                        "status",
                        "--no-such-option",
                        "--home=" + folder)
                .redirectErrorStream(true)
                .start();

        assertThat(command.inputReader().readAllAsString()).contains("--no-such-option");
        assertThat(command.waitFor()).isEqualTo(2);
    }
}
