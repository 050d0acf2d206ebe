package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Only the packaged agent shows this: its module for vectors is loaded late, past a start-up cache, and compiled as the launcher says. */
@ExtendWith(SharedTracker.class)
@WithProcesses
@Tag("transfers")
class VectorHashingTest {
    /** On any processor, as if it had no instructions for SHA. */
    private static final String WITHOUT_SHA = "-Dfileswarm.hash.vectors=true -XX:-UseSHA -Dfileswarm.log.level=INFO";

    private static final int WORTH_VECTORS_BYTES = 64 << 20;

    @Test
    void an_agent_that_fetches_much_takes_to_vectors_and_verifies_with_them(Tracker tracker, @TempDir Path folder)
            throws IOException {
        Path processors = Path.of("/proc/cpuinfo");
        assumeTrue(Files.exists(processors) && Files.readString(processors).contains(" avx2"), "needs AVX2");
        try (Network network = Network.join(tracker, folder);
                Running vito = network.home("vito")
                        .asProcess()
                        .with("FILESWARM_JAVA_OPTS", WITHOUT_SHA)
                        .start("peer", "vito")) {
            Path first = network.file("first.bin", WORTH_VECTORS_BYTES, 1);
            Path second = network.file("second.bin", 3_000_000, 2);
            Path into = network.folder("got");
            network.peer("vera");
            network.home("vera")
                    .run("offer", first.toString(), second.toString())
                    .expect(0);
            vito.await("is online at ");

            network.home("vito")
                    .run("get", "first.bin", "--into", into.toString())
                    .expect(0);
            assertThat(vito.await("hashing .*").group()).contains("blocks at a time");
            network.home("vito")
                    .run("get", "second.bin", "--into", into.toString())
                    .expect(0);

            assertThat(Files.mismatch(first, into.resolve("first.bin"))).isEqualTo(-1);
            assertThat(Files.mismatch(second, into.resolve("second.bin"))).isEqualTo(-1);
        }
    }
}
