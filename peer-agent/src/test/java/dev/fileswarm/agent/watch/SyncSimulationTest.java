package dev.fileswarm.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two to five {@linkplain SimulatedMachine machines} come and go, write, delete, open files, ignore paths and roll back at random. */
class SyncSimulationTest {
    private static final int SEEDS = 3_000;
    private static final int EVENTS = 80;

    /** The last two cannot exist together with the third, which is their folder. */
    private static final List<String> PATHS = List.of("a", SimulatedMachine.IGNORED, "d", "d/x", "d/y");

    private static final List<Duration> PAUSES =
            List.of(Duration.ofMillis(50), Duration.ofMillis(700), Duration.ofSeconds(3), Duration.ofSeconds(100));

    @Test
    void every_write_survives_and_the_writers_end_with_equal_folders_and_no_further_version() {
        Map<String, Integer> counts = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedTeam team = run(seed, /* rebases= */ true);
            int versions = team.versions.size();
            team.pass(Duration.ofMinutes(3));

            assertThat(team.lostWrites()).as("lost with seed %d", seed).isEmpty();
            assertThat(team.versions).as("versions with seed %d", seed).hasSize(versions);
            assertThat(team.machines).as("behind with seed %d", seed).allMatch(SimulatedMachine::isAtTag);
            assertThat(team.writers().map(SimulatedMachine::published))
                    .as("folders with seed %d", seed)
                    .containsOnly(team.tag.files());
            // After a skip, a machine may hold an undone write as an edit of its own.
            if (!team.counts.containsKey("skip"))
                assertThat(team.tag.files().values())
                        .as("undone with seed %d", seed)
                        .noneMatch(team.undone::contains);
            team.counts.keySet().forEach(step -> counts.merge(step, 1, Integer::sum));
        }
        assertThat(counts).containsKeys("skip", "rebase", "rollback", "deferral", "file against folder");
        assertThat(counts.get("rebase")).as("%s", counts).isGreaterThan(SEEDS / 10);
    }

    @Test
    void an_ordinary_update_after_a_skip_loses_writes() {
        assertThat(IntStream.range(0, 300)
                        .filter(seed ->
                                !run(seed, /* rebases= */ false).lostWrites().isEmpty()))
                .isNotEmpty();
    }

    private static SimulatedTeam run(int seed, boolean rebases) {
        SimulatedTeam team = new SimulatedTeam(seed, rebases);
        for (int event = 0; event < EVENTS; event++) {
            act(team, team.machines.get(team.random.nextInt(team.machines.size())));
            team.pass(PAUSES.get(team.random.nextInt(PAUSES.size())));
        }
        for (SimulatedMachine machine : team.machines) {
            machine.open("");
            machine.setOnline(true);
        }
        team.pass(Duration.ofMinutes(4));
        return team;
    }

    private static void act(SimulatedTeam team, SimulatedMachine machine) {
        String path = PATHS.get(team.random.nextInt(PATHS.size()));
        int choice = team.random.nextInt(100);
        if (choice < 42) machine.save(path, team.newText());
        else if (choice < 50) machine.save(path, null);
        else if (choice < 54) machine.save(SimulatedMachine.IGNORE_FILE, choice < 52 ? team.newText() : null);
        else if (choice < 66) machine.open(path);
        else if (choice < 68) team.rollBack();
        else machine.setOnline(!machine.isOnline());
    }
}
