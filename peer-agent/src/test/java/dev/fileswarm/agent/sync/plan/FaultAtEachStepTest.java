package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.sync.table.Deletions;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One change of each kind goes from Anna to Ben, on real disks. The story is told again for each step, with a fault at that step. */
@org.junit.jupiter.api.Tag("slow")
@org.junit.jupiter.api.Tag("sync")
@Needs({Ability.FILE_MODES, Ability.SYMBOLIC_LINKS})
class FaultAtEachStepTest {
    /** A kill strikes at each step, and so do the other faults in the long run. */
    private static final int STRIDE = Boolean.getBoolean("fileswarm.test.long") ? 1 : 3;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Faults.Kind.class)
    void no_write_is_lost_and_the_folders_end_equal(Faults.Kind kind) throws Exception {
        try (RealDisks disks = new RealDisks(folder)) {
            assumeTrue(disks.possibleFaults().contains(kind), "skipped: mounting needs root on Linux");
            AtomicInteger steps = new AtomicInteger();
            String expected = tell(
                    disks,
                    _ -> {
                        steps.incrementAndGet();
                        return null;
                    },
                    null);
            assertThat(steps).hasValueGreaterThan(100);

            for (int step = 0; step < steps.get(); step += kind == Faults.Kind.KILL ? 1 : STRIDE) {
                AtomicInteger left = new AtomicInteger(step);
                // A machine that cannot repeat a move copies the files, so only a kill must leave no trace.
                tell(disks, _ -> left.getAndDecrement() == 0 ? kind : null, kind == Faults.Kind.KILL ? expected : null);
            }
        }
    }

    /** Returns the entries of the tag at the end. */
    private static String tell(RealDisks disks, Faults faults, String expected) {
        SimulatedTeam team =
                new SimulatedTeam(2, 0, new Deletions.Limits(500, 1 << 30), disks.newMachines(Faults.NONE));
        try {
            SimulatedMachine anna = team.machines.get(0);
            SimulatedMachine ben = team.machines.get(1);
            Stream.of("edited", "deleted", "both", "type", "old/moved").forEach(path -> team.write(anna, path));
            team.settle();
            team.machines.forEach(machine -> ((RealMachine) machine).faults = faults);

            Stream.of("edited", "both", "type/inner", "added").forEach(path -> team.write(anna, path));
            team.delete(anna, "deleted");
            team.move(anna, "old", "new");
            for (boolean isBusy = true; isBusy; ) isBusy = anna.work();
            Stream.of("both", "old/moved").forEach(path -> team.write(ben, path));
            team.settle();
            team.machines.forEach(SimulatedMachine::spare);

            String tag = SimulatedTeam.describe(team.tracker.head().entries());
            if (expected != null) assertThat(tag).isEqualTo(expected);
            team.assertAllIsWell();
            return tag;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(team.story() + "\n" + e, e);
        }
    }
}
