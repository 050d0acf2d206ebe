package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("commands")
class OutOfMemoryTest {
    @Test
    void anAgentWhoseHeapStaysFullSaysSoAndExits(@TempDir Path folder) throws Exception {
        Path errors = folder.resolve("errors");
        try (FakeTracker tracker = FakeTracker.start()) {
            Process agent = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx32m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            LeakingAgent.class.getName(),
                            "--home=" + folder.resolve("home"),
                            "--tracker=" + tracker.url(),
                            "peer",
                            "anna")
                    .redirectError(errors.toFile())
                    .start();
            try {
                assertThat(agent.inputReader(StandardCharsets.UTF_8)
                                .lines()
                                .anyMatch(line -> line.contains("is online")))
                        .as(Files.readString(errors))
                        .isTrue();

                agent.getOutputStream().close();

                assertThat(agent.waitFor(60, TimeUnit.SECONDS))
                        .as("the agent has exited")
                        .isTrue();
                assertThat(agent.exitValue()).isEqualTo(1);
                assertThat(errors).content().contains("the agent is out of memory");
            } finally {
                agent.destroyForcibly().waitFor();
            }
        }
    }

    /** The command line, with a thread that fills the heap once stdin has ended. */
    static final class LeakingAgent {
        static Object[] leaked = {};

        private LeakingAgent() {}

        public static void main(String[] arguments) throws IOException {
            Thread.ofPlatform().start(() -> Main.main(arguments));
            System.in.readAllBytes();
            while (true) {
                for (int bytes = 1 << 20; bytes > 0; bytes /= 16) leak(bytes);
            }
        }

        private static void leak(int bytes) {
            try {
                while (true) leaked = new Object[] {leaked, new byte[bytes]};
            } catch (OutOfMemoryError expected) {
                // Only the agent's own threads may end the process.
            }
        }
    }
}
