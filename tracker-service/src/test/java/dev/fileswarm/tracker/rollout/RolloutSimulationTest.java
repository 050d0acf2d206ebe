package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.artifact.Strategy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Seeded rollouts in batches, with machines that fail, vanish and return, and an operator who retries, promotes and moves the tag. */
class RolloutSimulationTest {
    private static final int SEEDS = Integer.getInteger("rollout.seeds", 150);
    private static final int STEPS = 3_000;

    @Test
    void no_rollout_exceeds_its_batch_or_passes_a_failure_and_each_ends_once_the_fleet_is_well() {
        Set<Phase> seen = EnumSet.noneOf(Phase.class);
        int fullBatches = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Simulation simulation = new Simulation(seed, /* isAttachable= */ false);
            for (int step = 0; step < STEPS; step++) {
                simulation.step();
                seen.add(simulation.state.phase());
            }
            simulation.recover();
            if (simulation.mostSwitching == simulation.limit) fullBatches++;
        }
        assertThat(seen).containsExactly(Phase.values());
        assertThat(fullBatches).as("runs that used the whole batch").isGreaterThan(SEEDS / 2);
    }

    @Test
    void while_hooks_come_and_go_only_a_judged_switch_or_a_promotion_ends_the_canary_phase() {
        int skips = 0;
        int dismissals = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Simulation simulation = new Simulation(seed, /* isAttachable= */ true);
            for (int step = 0; step < STEPS; step++) simulation.step();
            simulation.recover();
            skips += simulation.skips;
            dismissals += simulation.dismissals;
        }
        assertThat(List.of(skips, dismissals)).allMatch(count -> count > SEEDS / 10);
    }

    @Test
    void under_an_autoscaler_a_deadly_version_is_contained_and_a_good_one_is_released() {
        Set<Phase> joinedIn = EnumSet.noneOf(Phase.class);
        int seeds = SEEDS / 5;
        int killedCanaries = 0;
        int killedOthers = 0;
        for (int seed = 0; seed < seeds; seed++) {
            AutoscaledFleet fleet = new AutoscaledFleet(seed);
            fleet.rollOut(AutoscaledFleet.Version.GOOD);
            killedCanaries += fleet.rollOut(AutoscaledFleet.Version.KILLS_ALL);
            killedOthers += fleet.rollOut(AutoscaledFleet.Version.SPARES_CANARIES);
            fleet.rollOut(AutoscaledFleet.Version.GOOD);
            joinedIn.addAll(fleet.joinedIn);
        }
        assertThat(joinedIn).containsExactly(Phase.values());
        assertThat(List.of(killedCanaries, killedOthers)).allMatch(killed -> killed >= seeds);
    }

    private static final class Simulation {
        private final int seed;
        private final SplittableRandom random;
        private final List<SimulatedMachine> fleet;
        private final String batch;
        private final int limit;
        private final boolean hasGroup;
        private final boolean isAttachable;
        private Strategy strategy;
        private RolloutState state;
        private int move;
        private boolean promoted;
        private boolean skippedCanaries;
        private int skips;
        private int dismissals;
        private long mostSwitching;

        Simulation(int seed, boolean isAttachable) {
            this.isAttachable = isAttachable;
            this.seed = seed;
            random = new SplittableRandom(seed);
            hasGroup = random.nextBoolean();
            fleet = IntStream.range(0, random.nextInt(4, 13))
                    .mapToObj(i -> new SimulatedMachine("m" + i, hasGroup && i < 3))
                    .toList();
            boolean isShare = random.nextBoolean();
            limit = isShare ? fleet.size() / 4 : random.nextInt(1, 4);
            batch = isShare ? "25%" : Integer.toString(limit);
            moveTag();
        }

        void step() {
            SimulatedMachine machine = fleet.get(random.nextInt(fleet.size()));
            int dice = random.nextInt(1_000);
            if (dice < 1) moveTag();
            else if (dice < 5) retry();
            else if (dice < 15) promote();
            else if (dice < 25) machine.vanish();
            else if (dice < 60) machine.online = true;
            else if (dice < 150) advance();
            else if (dice < 220 && isAttachable) machine.hasHook = random.nextInt(3) == 0;
            else if (machine.online) act(machine);
            checkBatch();
        }

        /** All machines return at once, and nothing fails any more. */
        void recover() {
            retry();
            fleet.forEach(machine -> machine.online = true);
            for (int round = 0; round < 10 * fleet.size(); round++) {
                for (SimulatedMachine machine : fleet) {
                    tell(machine);
                    machine.work(/* fails= */ false);
                    machine.report();
                    checkBatch();
                }
                advance();
                promote();
            }
            require(fleet.stream().allMatch(machine -> machine.runs(move)), "every machine runs the version");
            require(state.phase() == Phase.RELEASED && !state.isOpen(), "the rollout is over");
        }

        private void act(SimulatedMachine machine) {
            switch (random.nextInt(3)) {
                case 0 -> tell(machine);
                case 1 -> machine.report();
                default -> machine.work(/* fails= */ random.nextInt(25) == 0);
            }
        }

        private void tell(SimulatedMachine machine) {
            machine.hear(SimulatedMachine.Assignment.of(move, state, machine.name));
        }

        private void moveTag() {
            move++;
            promoted = false;
            skippedCanaries = false;
            strategy = random.nextInt(4) == 0
                    ? new Strategy(null, null, false, batch, false, null, true)
                    : new Strategy(
                            random.nextBoolean() ? batch : "4",
                            hasGroup ? "first" : null,
                            random.nextBoolean(),
                            batch,
                            random.nextInt(4) == 0,
                            1L,
                            false);
            state = RolloutState.start(strategy, state == null ? null : state.batch());
        }

        private void retry() {
            fleet.forEach(machine -> machine.writtenOff |= !machine.online);
            state = state.retry(fleet.stream()
                    .filter(machine -> machine.online)
                    .map(machine -> machine.name)
                    .collect(Collectors.toSet()));
        }

        private void promote() {
            if (isAttachable) advance();
            RolloutState former = state;
            promoted |= state.phase() == Phase.PAUSED;
            state = state.promote(strategy, known());
            if (former.phase() != Phase.CANARY || state.phase() == Phase.CANARY) return;
            require(former.canaries().isEmpty(), "a promotion passes no canary");
            skippedCanaries = true;
            skips++;
        }

        private List<Participant> known() {
            return fleet.stream()
                    .map(machine -> machine.participantIn(move, state.attempt()))
                    .toList();
        }

        private void advance() {
            List<Participant> known = known();
            RolloutState former = state;
            fleet.forEach(machine -> machine.writtenOff |=
                    !machine.online && former.batch().finishing().contains(machine.name));
            state = former.advance(strategy, known);
            require(state.advance(strategy, known).equals(state), "a second tracker would change nothing");
            require(!strategy.rollback() || state.phase() != Phase.HALTED, "a rollback does not halt");
            for (Participant one : known) {
                checkCanary(one, former);
                if (!one.is(SubscriberState.LIVE) && state.maySwitch(one.name()) && !former.maySwitch(one.name()))
                    checkAdmission(one, known, former);
            }
        }

        private void checkCanary(Participant one, RolloutState former) {
            boolean was = former.canaries().contains(one.name());
            boolean is = state.canaries().contains(one.name());
            if (is && !was) require(one.isJudge(), "a new canary has a hook");
            if (was && !is && former.maySwitch(one.name()) && state.phase() == former.phase()) {
                require(state.reassignedSince(former).contains(one.name()), "a dismissed canary is told");
                dismissals++;
            }
        }

        private void checkAdmission(Participant admitted, List<Participant> known, RolloutState former) {
            require(
                    state.phase() != former.phase()
                            || state.reassignedSince(former).contains(admitted.name()),
                    "an admitted machine is told");
            if (strategy.rollback()) return;
            require(known.stream().noneMatch(one -> one.is(SubscriberState.FAILED)), "no failure is passed");
            if (state.canaries().contains(admitted.name())) {
                require(admitted.inCanaryGroup() == hasGroup, "the canaries are from the group");
            } else if (!skippedCanaries) {
                require(promoted || !strategy.pause(), "only canaries switch before the promotion");
                require(
                        fleet.stream().anyMatch(machine -> machine.hasJudged(move))
                                && fleet.stream()
                                        .filter(machine -> state.canaries().contains(machine.name))
                                        .allMatch(machine -> machine.hasJudged(move)),
                        "the canaries go first");
            }
        }

        private void checkBatch() {
            long switching = fleet.stream()
                    .filter(machine -> machine.isSwitching() && !machine.writtenOff)
                    .count();
            mostSwitching = Math.max(mostSwitching, switching);
            require(switching <= limit, "the batch is not exceeded");
        }

        private void require(boolean holds, String rule) {
            if (!holds) throw new AssertionError("seed %d breaks '%s': %s, %s".formatted(seed, rule, strategy, state));
        }
    }
}
