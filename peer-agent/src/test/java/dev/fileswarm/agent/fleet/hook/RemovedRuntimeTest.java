package dev.fileswarm.agent.fleet.hook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade may remove the Java runtime under a process that still has hooks and servers to start. */
@Tag("slow")
@Tag("rollouts")
@Timeout(60)
class RemovedRuntimeTest {
    /** Java finds its folder by the real paths of its program and libraries, so those cannot be links. */
    private static final String RUN_ON_COPY = """
            cp -rs "$0" "$1"
            for file in bin/java lib/libjli.so lib/libjava.so lib/libjimage.so lib/libnet.so lib/libnio.so lib/server/libjvm.so; do
                cp --remove-destination "$0/$file" "$1/$file"
            done
            exec "$1/bin/java" "@$2" -cp "$3" "$4" "$1"
            """;

    static final class Starter {
        private Starter() {}

        public static void main(String[] arguments) throws Exception {
            new ProcessBuilder("true").start().waitFor(); // loads the libraries that an agent has loaded
            new ProcessBuilder("rm", "-r", arguments[0]).start().waitFor();
            new ProcessBuilder("true").start().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"transfer", "attach"})
    void programs_can_still_be_started(String profile, @TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Process java = new ProcessBuilder(
                        "sh",
                        "-ec",
                        RUN_ON_COPY,
                        System.getProperty("java.home"),
                        folder.resolve("jdk").toString(),
                        "../packaging/lib/jvm/" + profile + ".args",
                        System.getProperty("java.class.path"),
                        Starter.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        assertThat(java.waitFor()).as(Files.readString(log)).isZero();
    }
}
