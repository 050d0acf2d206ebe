package dev.fileswarm.agent.sync.plan;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tells the simulation's stories on {@linkplain RealMachine real machines}, which also have {@link Faults} inside their operations.
 * {@code -Dsync.seed=N} repeats one of them.
 */
@org.junit.jupiter.api.Tag("slow")
@org.junit.jupiter.api.Tag("sync")
@Needs({Ability.FILE_MODES, Ability.SYMBOLIC_LINKS})
class RealStoriesTest extends ReplicaSimulationTest {
    private static final int SEEDS =
            Integer.getInteger("sync.seeds", Boolean.getBoolean("fileswarm.test.long") ? 1_000 : 8);

    private RealDisks disks;

    @BeforeEach
    void mount(@TempDir Path folder, TestInfo test) throws Exception {
        disks = new RealDisks(folder);
        assumeTrue(
                disks.canMount() || !test.getDisplayName().contains("disk"), "skipped: mounting needs root on Linux");
    }

    @AfterEach
    void unmount() throws IOException {
        disks.close();
    }

    @Override
    LongStream seeds() {
        long first = Long.getLong("sync.firstSeed", 1);
        return LongStream.range(first, first + SEEDS);
    }

    @Override
    SimulatedTeam.Maker machinesFor(long seed) {
        return disks.newMachines(Faults.random(seed, disks.possibleFaults()));
    }
}
