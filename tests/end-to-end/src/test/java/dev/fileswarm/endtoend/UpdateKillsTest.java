package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A receiver is killed while it updates a folder back and forth between two versions. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("downloads")
class UpdateKillsTest {
    private static final int FILES = 1_000;

    /** For updates that end before their kill. */
    private static final int SPARE_ROUNDS = 10;

    @TempDir
    Path folder;

    @Test
    void a_kill_while_files_are_replaced_leaves_each_whole_and_the_same_command_completes(Tracker tracker)
            throws IOException {
        rounds(tracker, 1);
    }

    @Test
    void so_does_a_kill_at_any_moment(Tracker tracker) throws IOException {
        rounds(tracker, TestSize.of(4, 30));
    }

    /** Even rounds kill once the first file has been replaced, and odd ones at a random moment. */
    private void rounds(Tracker tracker, int count) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            String publisher = "uma-" + count;
            network.peer(publisher);
            List<Path> versions = List.of(version(network, 1), version(network, 2));
            for (Path version : versions)
                network.home(publisher).run("push", version.toString(), "app").expect(0);
            Fileswarm receiver = network.home("udo-" + count);
            receiver.run("register", "udo-" + count).expect(0);
            Path target = network.folder("updated").resolve("app");
            receiver.run("get", publisher + "/app:v1", "-o", target.toString()).expect(0);

            Random random = new Random(count);
            boolean wasKilledHalfway = false;
            for (int round = 0; round < count || !wasKilledHalfway; round++) {
                assertThat(round)
                        .as("rounds without a kill during the replacement")
                        .isLessThan(count + SPARE_ROUNDS);
                int next = (round + 1) % 2;
                String[] get = {"get", publisher + "/app:v" + (next + 1), "-o", target.toString()};
                Running update = receiver.asProcess().start(get);
                if (round % 2 == 0) awaitFirstFile(update, versions.get(next), target);
                else update.endsWithin(random.nextInt(3_000));
                update.kill();
                wasKilledHalfway |= round % 2 == 0 && update.awaitExit() != 0;

                assertEachFileIsOfOneVersion(target, versions);
                receiver.run(get).expect(0);
                KillPayload.assertSame(versions.get(next), target, "round " + round);
                assertThat(target.getParent().toFile().list()).containsExactly("app");
            }
        }
    }

    /** The versions share one large file, differ in all small ones, and each has a folder that the other lacks. */
    private static Path version(Network network, int number) throws IOException {
        String name = "version-" + number;
        for (int file = 0; file < FILES; file++) network.file(name + "/files/" + file, 2_000, number * FILES + file);
        network.file(name + "/added-" + number + "/file", 10, number);
        return network.file(name + "/large", 2 << 20, 0).getParent();
    }

    private static void awaitFirstFile(Running update, Path version, Path target) throws IOException {
        while (Files.mismatch(version.resolve("files/0"), target.resolve("files/0")) >= 0) {
            assertThat(update.endsWithin(1) && update.awaitExit() != 0)
                    .as(update::output)
                    .isFalse();
        }
    }

    private static void assertEachFileIsOfOneVersion(Path target, List<Path> versions) throws IOException {
        try (Stream<Path> paths = Files.walk(target)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                // The former files wait there for the next run, which must leave nothing behind.
                if (target.relativize(file).toString().startsWith(".displaced.")) continue;
                boolean isOfOne = false;
                for (Path version : versions) {
                    Path original = version.resolve(target.relativize(file));
                    isOfOne |= Files.exists(original) && Files.mismatch(original, file) < 0;
                }
                assertThat(isOfOne).as("%s is whole", file).isTrue();
            }
        }
    }
}
