package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.protocol.rollout.Phase;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Ephemeral machines in {@link RolloutSimulationTest}. An autoscaler adds and evicts them in every phase, and the tracker notices a
 * killed one only when its lease ends. Each move is a new version.
 */
final class AutoscaledFleet {
    enum Version {
        GOOD,
        KILLS_ALL,
        /** As when the canaries have more memory. */
        SPARES_CANARIES
    }

    private static final int SIZE = 8;
    private static final int STEPS = 3_000;

    /**
     * The limit for a good version. Evictions halt its rollout at random, and each newcomer needs a turn of its own.
     * With a batch of one, an unlucky rollout therefore needs more than {@link #STEPS}, although it never stalls.
     */
    private static final int MAX_STEPS = 3 * STEPS;

    final Set<Phase> joinedIn = EnumSet.noneOf(Phase.class);

    /** How many good versions have needed more than {@link #STEPS}. */
    int lateReleases;

    private final SplittableRandom random;
    private final SimulatedTracker tracker;
    private final List<SimulatedAgent> machines;
    private final Set<SimulatedAgent> dead = new HashSet<>();

    private long lastGood;
    private Version version;
    private int created;
    private int killed;

    AutoscaledFleet(int seed) {
        tracker = new SimulatedTracker(seed);
        machines = tracker.fleet;
        random = new SplittableRandom(seed);
    }

    /** Rolls a version out, and returns how many machines it has killed. The operator retries only a good one. */
    int rollOut(Version next) {
        version = next;
        killed = 0;
        int canaries = random.nextInt(1, 4);
        int batch = random.nextInt(1, 4);
        boolean hasBatch = next == Version.SPARES_CANARIES || random.nextBoolean();
        tracker.push(new Strategy(
                Integer.toString(canaries),
                random.nextInt(4) == 0,
                hasBatch ? Integer.toString(batch) : null,
                random.nextBoolean()));

        for (int step = 0; step < STEPS; step++) step();
        if (next == Version.GOOD && tracker.state().phase() != Phase.RELEASED) {
            lateReleases++;
            for (int step = STEPS; step < MAX_STEPS && tracker.state().phase() != Phase.RELEASED; step++) step();
        }

        int allowed = switch (next) {
            case GOOD -> 0;
            case KILLS_ALL -> hasBatch ? Math.min(canaries, batch) : canaries;
            case SPARES_CANARIES -> batch + 1;
        };
        tracker.require(killed <= allowed, "a version reaches no more machines than its strategy allows");
        tracker.require(
                tracker.state().phase() == (next == Version.GOOD ? Phase.RELEASED : Phase.HALTED),
                "a good version is released, and a deadly one halted");
        if (next == Version.GOOD) lastGood = tracker.version();
        return killed;
    }

    private void step() {
        int dice = random.nextInt(1_000);
        if (machines.size() - dead.size() < SIZE - 2 || (dice < 20 && machines.size() < SIZE)) {
            join();
            return;
        }
        SimulatedAgent machine = machines.get(random.nextInt(machines.size()));
        if (dice < 30) operate();
        else if (dice < 35 || (dead.contains(machine) && dice < 200)) remove(machine);
        else if (!dead.contains(machine)) act(machine);
    }

    private void operate() {
        if (tracker.state().phase() == Phase.HALTED && version == Version.GOOD) tracker.retry();
        else tracker.promote();
        advance();
    }

    private void join() {
        SimulatedAgent machine = new SimulatedAgent("pod" + created++, tracker, new SimulatedFolder(), false);
        joinedIn.add(tracker.state().phase());
        advance();
        if (tracker.state().phase() == Phase.RELEASED || lastGood == 0) return;
        machine.hear();
        for (int tick = 0; tick < 20 && !machine.runs(lastGood); tick++) machine.work(/* fails= */ false);
        tracker.require(machine.runs(lastGood), "a newcomer gets the last good version");
    }

    /** An eviction, or the end of a lease. */
    private void remove(SimulatedAgent machine) {
        machines.remove(machine);
        dead.remove(machine);
        advance();
    }

    private void act(SimulatedAgent machine) {
        switch (random.nextInt(3)) {
            case 0 -> machine.hear();
            case 1 -> {
                machine.report();
                advance();
            }
            default -> {
                for (int tick = 0; tick < 6; tick++) machine.work(/* fails= */ false);
            }
        }
        boolean isSpared = version == Version.GOOD
                || (version == Version.SPARES_CANARIES
                        && tracker.state().canaries().contains(machine.name));
        if (Objects.equals(machine.folder.linked, tracker.version()) && !isSpared) {
            dead.add(machine);
            killed++;
        }
    }

    private void advance() {
        RolloutState former = tracker.state();
        tracker.advance();
        RolloutState next = tracker.state();
        tracker.require(
                next.equals(former)
                        || next.advance(tracker.strategy(), tracker.participants(), tracker.uptime())
                                .equals(next),
                "a second tracker would change nothing");
    }
}
