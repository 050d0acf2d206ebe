package dev.fileswarm.tracker.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's options for the tracker, in a JVM whose program swallows the error, as Tomcat does. */
@Tag("slow")
@Tag("tracker")
class OutOfMemoryExitTest {
    @Test
    void a_lack_of_memory_ends_the_process_with_a_failure(@TempDir Path folder) throws Exception {
        Path program = Files.writeString(folder.resolve("Swallow.java"), """
                void main() {
                    try {
                        IO.println(new byte[1 << 30].length);
                    } catch (OutOfMemoryError e) {
                        IO.println("goes on");
                    }
                }
                """);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "@../packaging/lib/jvm/tracker.args", "-Xmx256m", program.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(process.inputReader(StandardCharsets.UTF_8).readAllAsString())
                .contains("OutOfMemoryError")
                .doesNotContain("goes on");
        assertThat(process.waitFor()).isEqualTo(3);
    }
}
