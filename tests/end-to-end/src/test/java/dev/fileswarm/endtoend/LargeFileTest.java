package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Files larger than any memory that the agents are given; the launcher gives them 256 MiB of heap. */
@WithProcesses
@Tag("transfers")
class LargeFileTest {
    /** Offsets beyond 32 bits. */
    private static final long SIZE = (long) TestSize.of(5, 8) << 30;

    private static final long MAX_RESIDENT_KIB = 400 * 1024;

    @TempDir
    Path folder;

    @Test
    void a_file_of_several_gibibytes_goes_through_agents_that_stay_small() throws IOException {
        Path file = folder.resolve("large.bin");
        makeLarge(file, 64 << 10);
        Path into = Files.createDirectory(folder.resolve("into"));
        try (Network network = Network.start(folder)) {
            Running anna = network.peerProcess("anna");
            Running ben = network.peerProcess("ben");
            network.home("anna").within(600).run("offer", file.toString()).expect(0);

            JsonNode result = JsonLines.result(network.home("ben")
                    .within(900)
                    .run("get", "large.bin", "--into", into.toString(), "--json")
                    .expect(0)
                    .out());

            assertThat(result.get("complete").asBoolean()).isTrue();
            assertThat(Files.mismatch(file, into.resolve("large.bin"))).isEqualTo(-1);
            assertThat(peakResidentKib(anna)).as("provider's peak, KiB").isLessThan(MAX_RESIDENT_KIB);
            assertThat(peakResidentKib(ben)).as("downloader's peak, KiB").isLessThan(MAX_RESIDENT_KIB);
        }
    }

    @Test
    void an_agent_without_instructions_for_sha_soon_hashes_several_blocks_at_a_time() throws IOException {
        String processors = Files.readString(Path.of("/proc/cpuinfo"));
        assumeTrue(
                processors.contains(" avx2") && !processors.contains("sha_ni"), "needs AVX2 and no SHA instructions");
        Path file = folder.resolve("large.bin");
        makeLarge(file, 1 << 20); // holes are not hashed, so the command would end too soon

        Fileswarm.Result result = Fileswarm.at(folder.resolve("home"))
                .with("FILESWARM_JAVA_OPTS", "-Dfileswarm.log.level=INFO")
                .within(600)
                .run("id", file.toString())
                .expect(0);

        assertThat(result.err()).contains("blocks at a time");
    }

    /** Random bytes in every chunk, so that no two chunks are alike. The rest is holes. */
    private static void makeLarge(Path file, int bytesPerMebibyte) throws IOException {
        SplittableRandom random = new SplittableRandom(8);
        byte[] bytes = new byte[bytesPerMebibyte];
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(SIZE);
            for (long offset = 0; offset < SIZE; offset += 1 << 20) {
                random.nextBytes(bytes);
                out.seek(offset);
                out.write(bytes);
            }
        }
    }

    private static long peakResidentKib(Running process) throws IOException {
        Path status = Path.of("/proc", Long.toString(process.handle().pid()), "status");
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .findFirst()
                .orElseThrow();
    }
}
