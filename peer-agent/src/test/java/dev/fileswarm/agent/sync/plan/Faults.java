package dev.fileswarm.agent.sync.plan;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Decides what goes wrong at each step of a real machine. The steps are those that {@link StepProbe} announces, which lie inside the
 * operations, and the calls of the tracker.
 */
interface Faults {
    Faults NONE = _ -> null;

    enum Kind {
        /** The step fails, and so does each later one, so that no cleanup runs. */
        KILL,
        /** Only this step fails. */
        FAILED_CALL,
        /** The disks of the home and of the folder really run out of blocks and inodes, for some actions. */
        FULL_DISK
    }

    /** Returns null if the step goes well. */
    Kind at(RealMachine machine);

    /** One of these kinds at some steps. Each seed has its own rate. */
    static Faults random(long seed, List<Kind> kinds) {
        SplittableRandom random = new SplittableRandom(~seed);
        int stepsPerFault = 20 << random.nextInt(4);
        return _ -> random.nextInt(stepsPerFault) == 0 ? kinds.get(random.nextInt(kinds.size())) : null;
    }
}
