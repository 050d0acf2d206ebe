package dev.fileswarm.agent.content.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchHasherTest {
    @BeforeAll
    static void load_vectors() throws ReflectiveOperationException {
        assumeTrue(ModuleFinder.ofSystem().find("jdk.incubator.vector").isPresent(), "this Java has no vector module");
        LaneTrial.loadVectors();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_file_gets_the_root_that_it_has_alone(boolean usesLanes) throws IOException {
        BatchHasher batch = new BatchHasher(() -> usesLanes);

        assertRoots(batch, IntStream.rangeClosed(0, 130).toArray()); // every length of the padding
        assertRoots(batch, 16_383, 1, 16_384, 16_385, 600_000, 7);
        assertRoots(batch);
    }

    private static void assertRoots(BatchHasher batch, int... sizes) throws IOException {
        StreamHasher alone = new StreamHasher();
        List<Digest> expected = new ArrayList<>();
        for (int size : sizes) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            alone.update(bytes, 0, size);
            expected.add(alone.finish().root());
            batch.add((into, offset) -> into.put(bytes, (int) offset, into.remaining()), size);
        }
        assertThat(batch.finish()).isEqualTo(expected);
    }
}
