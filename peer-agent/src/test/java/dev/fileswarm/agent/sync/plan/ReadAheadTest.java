package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.Obstacle;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("slow")
@Tag("sync")
class ReadAheadTest extends TeamFixture {
    @Test
    void the_files_beyond_one_round_are_hashed_while_that_round_publishes() {
        int before = team.tracker.head().entries().size();
        for (int number = 0; number < 5_010; number++) team.write(anna, "docs/" + number);
        anna.hearEvents();
        anna.step();
        anna.finishReads();

        anna.step();

        assertThat(team.tracker.head().entries()).hasSize(before + 5_000);
        assertThat(waitingFor(anna, Obstacle.OfDisk.UNREAD)).hasSize(10);
        workAlone(anna);
        assertThat(team.tracker.head().entries()).hasSize(before + 5_010);
    }
}
