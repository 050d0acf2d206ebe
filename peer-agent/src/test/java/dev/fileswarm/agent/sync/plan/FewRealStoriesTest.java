package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.Path;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of {@link RealStoriesTest} that every build runs. */
@Needs({Ability.FILE_MODES, Ability.SYMBOLIC_LINKS})
class FewRealStoriesTest {
    @TempDir
    Path folder;

    @Test
    void a_story_keeps_the_promises_and_its_seed_repeats_it() throws Exception {
        long seed = Long.getLong("sync.seed", 4);
        try (RealDisks disks = new RealDisks(folder)) {
            String first = tell(disks, seed);

            assertThat(first)
                    .contains("has a KILL", "has a FAILED_CALL", "places")
                    .isEqualTo(tell(disks, seed));
        }
    }

    private static String tell(RealDisks disks, long seed) {
        SimulatedTeam.Maker machines = disks.newMachines(Faults.random(seed, disks.possibleFaults()));
        Story story = new Story(seed, EnumSet.allOf(Story.Mishap.class), /* hasOneAuthor= */ false, machines);
        try {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(story.team.story() + "\n" + e, e);
        }
        return story.team.story();
    }
}
