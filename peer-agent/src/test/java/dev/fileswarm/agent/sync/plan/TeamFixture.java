package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import java.util.List;
import java.util.stream.Stream;

/** Two writers and a reader, who all have {@code docs/draft}, {@code docs/notes} and {@code readme}. These are the writes 1 to 3. */
abstract class TeamFixture {
    final SimulatedTeam team = new SimulatedTeam(2, 1, new Deletions.Limits(500, 1 << 30));
    final SimulatedMachine anna = team.machines.get(0);
    final SimulatedMachine ben = team.machines.get(1);
    final SimulatedMachine carl = team.machines.get(2);

    TeamFixture() {
        Stream.of("docs/draft", "docs/notes", "readme").forEach(path -> team.write(anna, path));
        team.settle();
    }

    /** Lets only this machine work, as when the others have not heard of anything yet. */
    void workAlone(SimulatedMachine machine) {
        boolean isBusy = true;
        while (isBusy) isBusy = machine.work();
    }

    void waitAMinute() {
        team.settle();
        team.passMinute();
        team.settle();
    }

    static String folderOf(SimulatedMachine machine) {
        return SimulatedTeam.describe(machine.disk.entries());
    }

    static long inodeOf(SimulatedMachine machine, String path) {
        return machine.disk.nodes.get(path).identity().inode();
    }

    static List<String> waitingFor(SimulatedMachine machine, Obstacle.Reason reason) {
        return machine.table.waitingFor(reason).map(PathRow::path).toList();
    }

    String tag() {
        return SimulatedTeam.describe(team.tracker.head().entries());
    }

    void assertAllHave(String entries) {
        team.settle();
        assertThat(tag()).as(team::story).isEqualTo(entries);
        team.running()
                .forEach(
                        machine -> assertThat(folderOf(machine)).as(team::story).isEqualTo(entries));
    }
}
