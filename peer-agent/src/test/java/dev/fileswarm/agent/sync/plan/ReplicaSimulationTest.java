package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the real planner through random stories. {@code -Dsync.seed=N} repeats one of them. */
@org.junit.jupiter.api.Tag("slow")
@Tag("sync")
class ReplicaSimulationTest {
    private static final int SEEDS =
            Integer.getInteger("sync.seeds", Boolean.getBoolean("fileswarm.test.long") ? 200_000 : 2_000);

    /** Stories of the long run that reach rare states. Every run repeats them. */
    private static final long[] RARE_SEEDS = {
        4_463, 8_649, 12_662, 56_714, 57_772, 78_080, 111_222, 115_884, 123_709, 144_900, 147_915, 165_575
    };

    @Test
    void every_write_survives_and_all_members_end_equal() {
        forEachSeed(seed -> story(seed, EnumSet.allOf(Story.Mishap.class), /* hasOneAuthor= */ false), story -> {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
        });
    }

    @Test
    void folders_that_swap_or_lose_their_names_stay_themselves_on_every_member() {
        Set<Story.Mishap> mishaps = EnumSet.allOf(Story.Mishap.class);
        forEachSeed(seed -> story(seed, mishaps, /* hasOneAuthor= */ false).reusingNames(), story -> {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
        });
    }

    @Test
    void a_disk_that_comes_or_goes_deletes_and_publishes_nothing() {
        Set<Story.Mishap> mishaps = EnumSet.of(Story.Mishap.OUTAGES, Story.Mishap.KILLS, Story.Mishap.LOST_ANSWERS);
        forEachSeed(seed -> story(seed, mishaps, /* hasOneAuthor= */ false).withDisks(), story -> {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
        });
    }

    @Test
    void a_lone_author_gets_no_conflict_and_keeps_the_folder_as_it_was_left() {
        Set<Story.Mishap> mishaps = EnumSet.of(Story.Mishap.OUTAGES, Story.Mishap.KILLS, Story.Mishap.LOST_ANSWERS);
        forEachSeed(seed -> story(seed, mishaps, /* hasOneAuthor= */ true).reusingNames(), story -> {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
            assertThat(story.team.story().lines())
                    .noneMatch(line -> line.matches(".*(conflict|anna places|anna renames).*"));
        });
    }

    @Test
    void members_that_narrow_at_once_lose_nothing_and_delete_nothing_for_the_others() {
        Set<Story.Mishap> mishaps = EnumSet.of(Story.Mishap.SELECTIONS, Story.Mishap.OUTAGES, Story.Mishap.KILLS);
        forEachSeed(seed -> story(seed, mishaps, /* hasOneAuthor= */ false), story -> {
            story.run();
            story.heal();
            story.team.assertAllIsWell();
        });
    }

    LongStream seeds() {
        return LongStream.concat(LongStream.rangeClosed(1, SEEDS), LongStream.of(RARE_SEEDS));
    }

    SimulatedTeam.Maker machinesFor(long seed) {
        return SimulatedMachine::new;
    }

    private Story story(long seed, Set<Story.Mishap> mishaps, boolean hasOneAuthor) {
        return new Story(seed, mishaps, hasOneAuthor, machinesFor(seed));
    }

    private void forEachSeed(LongFunction<Story> stories, Consumer<Story> test) {
        Long only = Long.getLong("sync.seed");
        List<String> failures = new ArrayList<>();
        (only == null ? seeds() : LongStream.of(only)).forEach(seed -> {
            Story story = stories.apply(seed);
            try {
                test.accept(story);
            } catch (AssertionError | RuntimeException e) {
                failures.add(story.team.story() + "\n"
                        + e.toString().lines().limit(5).collect(Collectors.joining("\n")));
            }
        });
        // The shortest story is the easiest to follow.
        failures.stream()
                .min(Comparator.comparingInt(String::length))
                .ifPresent(story -> fail(failures.size() + " seeds fail, such as " + story));
    }
}
