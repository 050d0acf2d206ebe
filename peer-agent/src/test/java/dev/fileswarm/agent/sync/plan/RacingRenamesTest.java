package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.sync.table.Deletions;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members rename the same files at once, and their events are late. No file is doubled. */
class RacingRenamesTest extends TeamFixture {
    @ParameterizedTest
    @ValueSource(strings = {"manual", "docs/manual"})
    void a_colleagues_move_finds_the_file_whose_rename_has_had_no_event(String bensName) {
        team.move(anna, "readme", "about");
        workAlone(anna);
        team.move(ben, "readme", bensName);
        ben.hearOfOthers();
        ben.step();

        assertAllHave("about=#3, docs=folder, docs/draft=#1, docs/notes=#2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "docs/manual"})
    void a_file_that_is_renamed_again_is_not_published_as_deleted(String bensName) {
        team.move(anna, "readme", "about");
        team.move(ben, "readme", bensName);
        ben.disk.events.remove(bensName);
        ben.hearEvents();
        ben.disk.events.add(bensName);
        ben.step();

        assertAllHave(tag());
        assertThat(ben.disk.contents("")).hasSize(3);
    }

    @Test
    void files_that_have_all_left_their_paths_are_no_restore() {
        beforeEachCall(ben, method -> {
            if (method.equals("isNewToDisk") && ben.disk.nodes.containsKey("readme"))
                team.move(ben, "readme", "manual");
        });
        team.move(ben, "docs/draft", "draft");
        team.move(ben, "docs/notes", "notes");
        team.move(ben, "readme", "about");
        team.move(ben, "about", "readme");

        assertAllHave("docs=folder, draft=#1, manual=#3, notes=#2");
        assertThat(ben.notices).isEmpty();
    }

    @Test
    void a_colleagues_move_catches_a_file_that_escapes_it_twenty_times() {
        Iterator<Integer> escapes = IntStream.range(0, 20).iterator();
        beforeEachCall(ben, method -> {
            if (!method.equals("rename") || !escapes.hasNext()) return;
            int number = escapes.next();
            team.move(ben, pathOf(number), pathOf(number + 1));
        });
        team.move(anna, "readme", "about");
        workAlone(anna);
        team.move(ben, "readme", pathOf(0));

        assertAllHave("about=#3, docs=folder, docs/draft=#1, docs/notes=#2");
        assertThat(escapes).isExhausted();
    }

    @Test
    void three_members_that_rename_in_the_middle_of_their_steps_end_with_the_same_number_of_files() {
        for (long seed = 1; seed <= 6; seed++) new Race(new Random(seed)).run();
    }

    /** Successive numbers are in different folders. */
    private static String pathOf(int number) {
        return (number % 2 == 0 ? "docs/" : "") + number;
    }

    /** Restarts a machine's replica with a folder that first gives each call's name to the user. */
    private static void beforeEachCall(SimulatedMachine machine, Consumer<String> user) {
        Folder busy = (Folder) Proxy.newProxyInstance(
                Folder.class.getClassLoader(), new Class<?>[] {Folder.class}, (_, method, arguments) -> {
                    user.accept(method.getName());
                    return method.invoke(machine, arguments);
                });
        SimulatedTeam team = machine.team;
        machine.replica = new Replica(
                new Member(
                        machine.name, machine.table, busy, machine, machine, team.limits, () -> team.now, _ -> false),
                machine.role());
        team.settle();
    }

    private static final class Race {
        private static final int FILES = 6;

        /** Each rename causes further calls, so a user whom only the calls pace might never stop. */
        private static final int MAX_RENAMES_IN_A_STEP = 60;

        private final SimulatedTeam team = new SimulatedTeam(3, 0, new Deletions.Limits(500, 1 << 30));
        private final Random random;
        private int renamesLeft;
        private int names;

        Race(Random random) {
            this.random = random;
        }

        void run() {
            while (names < FILES) team.write(team.machines.getFirst(), newPath());
            for (SimulatedMachine machine : team.machines) {
                beforeEachCall(machine, _ -> {
                    if (renamesLeft > 0 && random.nextInt(12) == 0) rename(machine);
                });
            }
            for (int count = 0; count < 12; count++) {
                SimulatedMachine machine = team.machines.get(random.nextInt(3));
                renamesLeft = MAX_RENAMES_IN_A_STEP;
                rename(machine);
                if (random.nextBoolean()) machine.hearEvents();
                if (random.nextBoolean()) machine.finishReads();
                machine.finishFetches();
                machine.hearOfOthers();
                machine.step();
            }
            renamesLeft = 0;
            team.settle();

            team.assertAllIsWell();
            for (SimulatedMachine machine : team.machines)
                assertThat(machine.disk.contents("")).as(team::story).hasSize(FILES);
        }

        private void rename(SimulatedMachine machine) {
            renamesLeft--;
            List<String> files = machine.disk.nodes.keySet().stream()
                    .filter(path -> !machine.disk.isFolder(path))
                    .toList();
            team.move(machine, files.get(random.nextInt(files.size())), newPath());
        }

        private String newPath() {
            return (names % 2 == 0 ? "here/" : "there/") + names++;
        }
    }
}
