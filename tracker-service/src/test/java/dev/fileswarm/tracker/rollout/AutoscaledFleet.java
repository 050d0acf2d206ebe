package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.Strategy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

    final Set<Phase> joinedIn = EnumSet.noneOf(Phase.class);

    private final int seed;
    private final SplittableRandom random;
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private final Set<SimulatedMachine> dead = new HashSet<>();
    private final Set<Integer> deadlyMoves = new HashSet<>();
    private final List<RecordedMove> history = new ArrayList<>();

    private Strategy strategy;
    private RolloutState state;
    private Version version;
    private int created;
    private int killed;

    AutoscaledFleet(int seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /** Rolls a version out, and returns how many machines it has killed. The operator retries only a good one. */
    int rollOut(Version next) {
        version = next;
        killed = 0;
        int canaries = random.nextInt(1, 4);
        int batch = random.nextInt(1, 4);
        boolean hasBatch = next == Version.SPARES_CANARIES || random.nextBoolean();
        strategy = new Strategy(
                Integer.toString(canaries),
                null,
                random.nextBoolean(),
                hasBatch ? Integer.toString(batch) : null,
                random.nextInt(4) == 0,
                null,
                false);
        state = RolloutState.start(strategy, state == null ? null : state.batch());
        history.add(RecordedMove.of(null, state.phase(), 0).withRollout(null, state.phase(), SIZE));
        if (next != Version.GOOD) deadlyMoves.add(move());

        for (int step = 0; step < STEPS; step++) step();

        int allowed = switch (next) {
            case GOOD -> 0;
            case KILLS_ALL -> hasBatch ? Math.min(canaries, batch) : canaries;
            case SPARES_CANARIES -> batch + 1;
        };
        require(killed <= allowed, "a version reaches no more machines than its strategy allows");
        require(
                state.phase() == (next == Version.GOOD ? Phase.RELEASED : Phase.HALTED),
                "a good version is released, and a deadly one halted");
        return killed;
    }

    private void step() {
        int dice = random.nextInt(1_000);
        if (machines.size() - dead.size() < SIZE - 2 || (dice < 20 && machines.size() < SIZE)) {
            join();
            return;
        }
        SimulatedMachine machine = machines.get(random.nextInt(machines.size()));
        if (dice < 30) operate();
        else if (dice < 35 || (dead.contains(machine) && dice < 200)) remove(machine);
        else if (!dead.contains(machine)) act(machine);
    }

    private void operate() {
        state = state.phase() == Phase.HALTED && version == Version.GOOD
                ? state.retry(machines.stream().map(machine -> machine.name).collect(Collectors.toSet()))
                : state.promote(strategy, List.of());
        advance();
    }

    /** The agent's side of this start is NewSubscriberTest's subject. Here the tracker has to name a version that is safe. */
    private void join() {
        SimulatedMachine machine = new SimulatedMachine("pod" + created++, false);
        machines.add(machine);
        joinedIn.add(state.phase());
        advance();
        int first = state.phaseFor(machine.name) == Phase.RELEASED
                ? move()
                : newestEarlierMove(move -> history.get(move - 1).outcome() == RecordedMove.Outcome.GOOD);
        require(
                !deadlyMoves.contains(first) && first >= newestEarlierMove(move -> !deadlyMoves.contains(move)),
                "a newcomer gets the last good version");
        if (machines.stream().anyMatch(holder -> holder.runs(first) && !dead.contains(holder)))
            machine.startWith(first);
    }

    /** 0 if there is none. */
    private int newestEarlierMove(IntPredicate condition) {
        return IntStream.range(1, move()).filter(condition).max().orElse(0);
    }

    /** An eviction, or the end of a lease. */
    private void remove(SimulatedMachine machine) {
        machines.remove(machine);
        dead.remove(machine);
        advance();
    }

    private void act(SimulatedMachine machine) {
        switch (random.nextInt(3)) {
            case 0 -> machine.hear(SimulatedMachine.Assignment.of(move(), state, machine.name));
            case 1 -> {
                machine.report();
                advance();
            }
            default -> {
                if (!machine.isStaged() || machine.hasReported()) machine.work(/* fails= */ false);
            }
        }
        boolean isSpared = version == Version.GOOD
                || (version == Version.SPARES_CANARIES && state.canaries().contains(machine.name));
        if (machine.isSwitchingTo(move()) && !isSpared) {
            dead.add(machine);
            killed++;
        }
    }

    private void advance() {
        List<Participant> known = machines.stream()
                .map(machine -> machine.participantIn(move(), state.attempt()))
                .toList();
        RolloutState former = state;
        state = former.advance(strategy, known);
        require(
                state.equals(former) || state.advance(strategy, known).equals(state),
                "a second tracker would change nothing");
        RecordedMove last = history.removeLast();
        history.add(last.withRollout(null, state.phase(), SIZE)
                .withCounts(new RecordedMove.Tally(
                        Participant.names(known, one -> one.is(SubscriberState.LIVE))
                                .size(),
                        Set.of(),
                        state.losses().names().size(),
                        List.of())));
    }

    private int move() {
        return history.size();
    }

    private void require(boolean holds, String rule) {
        if (!holds)
            throw new AssertionError(
                    "seed %d breaks '%s' with %s: %s, %s".formatted(seed, rule, version, strategy, state));
    }
}
