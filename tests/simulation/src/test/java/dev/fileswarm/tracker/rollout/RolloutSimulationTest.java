package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.fleet.serving.state.ServerPhase;
import dev.fileswarm.agent.fleet.subscription.state.Cause;
import dev.fileswarm.agent.fleet.subscription.state.Step;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.tracker.rollout.FaultyFleet.Occurrence;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seeded rollouts, in which the agent's state machine runs against the tracker's. {@code -Drollout.seeds} sets their number. */
@Tag("rollouts")
class RolloutSimulationTest {
    private static final int SEEDS =
            Integer.getInteger("rollout.seeds", Boolean.getBoolean("fileswarm.test.long") ? 3_000 : 150);

    @Test
    void no_rollout_exceeds_its_batch_or_passes_a_failure_and_each_ends_once_the_fleet_is_well() {
        Map<Object, Long> runs = run(FaultyFleet.Kind.IN_BATCHES, SEEDS);

        assertThat(runs.keySet())
                .containsAll(List.of(Phase.values()))
                .contains(Cause.NO_DISK, Cause.STALLED, Occurrence.THIRD_VERSION_IN_HALT);
        assertThat(runs.get(Occurrence.FULL_BATCH)).isGreaterThan(SEEDS / 2);
    }

    @Test
    void while_hooks_come_and_go_only_a_judged_switch_or_a_promotion_ends_the_canary_phase() {
        Map<Object, Long> runs = run(FaultyFleet.Kind.ATTACHABLE, SEEDS);

        assertThat(List.of(Occurrence.SKIPPED_CANARIES, Occurrence.DISMISSED_CANARY))
                .allMatch(occurrence -> runs.get(occurrence) > SEEDS / 10);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAST_TAG", "SHARED_FOLDERS"})
    void subscribers_keep_their_promises_through_crashes_failed_hooks_and_rollbacks(FaultyFleet.Kind kind) {
        Map<Object, Long> runs = run(kind, SEEDS / 2);

        assertThat(runs.keySet())
                .containsAll(Stream.of(Step.class.getDeclaredClasses())
                        .filter(Class::isRecord)
                        .toList());
    }

    @Test
    @Tag("slow")
    void an_unhealthy_version_stops_at_its_canaries_and_an_outage_moves_no_released_fleet() {
        assertThat(IntStream.range(0, SEEDS)
                        .mapToObj(seed -> new ServingFleet(seed).run())
                        .flatMap(Set::stream)
                        .distinct())
                .containsAll(List.of(ServingFleet.Occurrence.values()))
                .contains(Cause.SERVER_STARTING, Cause.START_FAILED);
    }

    @ParameterizedTest
    @EnumSource
    void through_restarts_servers_never_overlap_live_is_true_and_a_machine_ends_on_a_version_that_answers(
            RestartedMachine.Command command) {
        assertThat(IntStream.range(0, SEEDS)
                        .mapToObj(seed -> new RestartedMachine(seed, command).run())
                        .flatMap(Set::stream)
                        .distinct())
                .containsAll(List.of(ServerPhase.class.getDeclaredClasses()))
                .contains(ServingFleet.Occurrence.CANARY_WENT_BACK);
    }

    @ParameterizedTest
    @EnumSource
    void the_simulation_finds_a_supervisor_that_forgets_its_good_version_in_a_restart(
            RestartedMachine.Command command) {
        assertThatThrownBy(() -> IntStream.range(0, SEEDS).forEach(seed -> {
                    RestartedMachine machine = new RestartedMachine(seed, command);
                    machine.forgetsAnswers = true;
                    machine.run();
                }))
                .hasMessageContaining(RestartedMachine.ENDS_WELL);
    }

    @Test
    void a_machine_makes_progress_however_often_the_tag_moves() {
        for (int seed = 0; seed < SEEDS / 10; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimulatedTracker tracker = new SimulatedTracker(seed);
            SimulatedAgent slow = new SimulatedAgent("slow", tracker, new SimulatedFolder(), false);
            slow.downloadTicks = 100;
            int pushTicks = random.nextInt(7, slow.downloadTicks);
            for (int tick = 0; tick < 1_000; tick++) {
                if (tick % pushTicks == 0) tracker.push(Strategy.NONE);
                slow.hear();
                slow.work(/* fails= */ false);
                slow.report();
                tracker.require(
                        slow.judgedVersions() >= tick / (slow.downloadTicks * 3 / 2),
                        "each download ends with a switch");
                tracker.require(
                        slow.folder.record.versions().size() <= SimulatedFolder.KEEP + 1, "old versions are deleted");
            }
        }
    }

    @Test
    void under_an_autoscaler_a_deadly_version_is_contained_and_a_good_one_is_released() {
        Set<Phase> joinedIn = EnumSet.noneOf(Phase.class);
        int seeds = SEEDS / 5;
        int killedCanaries = 0;
        int killedOthers = 0;
        int lateReleases = 0;
        for (int seed = 0; seed < seeds; seed++) {
            AutoscaledFleet fleet = new AutoscaledFleet(seed);
            fleet.rollOut(AutoscaledFleet.Version.GOOD);
            killedCanaries += fleet.rollOut(AutoscaledFleet.Version.KILLS_ALL);
            killedOthers += fleet.rollOut(AutoscaledFleet.Version.SPARES_CANARIES);
            fleet.rollOut(AutoscaledFleet.Version.GOOD);
            joinedIn.addAll(fleet.joinedIn);
            lateReleases += fleet.lateReleases;
        }
        assertThat(joinedIn).containsExactly(Phase.values());
        assertThat(List.of(killedCanaries, killedOthers)).allMatch(killed -> killed >= seeds);
        assertThat(lateReleases).as("late releases are rare").isLessThanOrEqualTo(Math.ceilDiv(seeds, 50));
    }

    /** Returns how many runs have reached each phase, step, cause and occurrence. */
    private static Map<Object, Long> run(FaultyFleet.Kind kind, int seeds) {
        return IntStream.range(0, seeds)
                .mapToObj(seed -> new FaultyFleet(seed, kind).run())
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(reached -> reached, Collectors.counting()));
    }
}
